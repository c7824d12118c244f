/** The size that the stage needs, px. At 1920 × 1080 the scale is 1.7. */
const STAGE_SIZE = { width: 1130, height: 635 };

export function presentationScale(width: number, height: number): number {
  return Math.max(1, Math.min(width / STAGE_SIZE.width, height / STAGE_SIZE.height));
}
