import { advanceClock, settled } from './mounting.ts';

/** Waits for the story's periods, and unfolds each of them. */
export async function unfoldStory(): Promise<void> {
  await advanceClock(2000);
  for (const heading of document.querySelectorAll<HTMLElement>('.story [aria-expanded="false"]')) heading.click();
  await settled();
}
