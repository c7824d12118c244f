import { advanceClock, settled } from './mounting.ts';

/** Waits for the story's periods, and unfolds each of them. */
export async function unfoldStory(): Promise<void> {
  await advanceClock(2000);
  for (const heading of document.querySelectorAll<HTMLElement>('.story .act[aria-expanded="false"]')) heading.click();
  await settled();
}

/** Returns the short lines of the log, each with its remark. */
export function logLines(within = '.live-log'): string[] {
  return [...document.querySelectorAll(`${within} .brief > .summary`)].map((line) =>
    [...line.querySelectorAll('.text, .remark')].map(({ textContent }) => textContent).join('. '),
  );
}

/** Clicks the last line with this text, and returns what unfolds. */
export async function unfoldLine(text: string): Promise<string> {
  const lines = [...document.querySelectorAll<HTMLElement>('.live-log .brief > .summary')];
  lines.findLast(({ textContent }) => textContent.includes(text))!.click();
  await settled();
  return document.querySelector('.unfolded')!.textContent;
}
