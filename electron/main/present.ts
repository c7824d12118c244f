import type { BrowserWindow } from 'electron';

/** The size that the stage needs, px. At 1920 × 1080 the zoom is 1.7. */
const STAGE_SIZE = { width: 1130, height: 635 };

export function createPresentationToggle(window: BrowserWindow): (on: boolean) => void {
  let before: { readonly factor: number; readonly full: boolean } | null = null;

  function fit(): void {
    const [width, height] = window.getContentSize();
    window.webContents.setZoomFactor(Math.max(1, Math.min(width! / STAGE_SIZE.width, height! / STAGE_SIZE.height)));
  }

  return (on) => {
    if (on === (before !== null)) return;
    if (on) {
      before = { factor: window.webContents.getZoomFactor(), full: window.isFullScreen() };
      window.on('resize', fit);
      window.setFullScreen(true);
      fit();
    } else {
      window.off('resize', fit);
      window.webContents.setZoomFactor(before!.factor);
      window.setFullScreen(before!.full);
      before = null;
    }
  };
}
