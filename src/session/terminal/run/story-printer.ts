import type { Account } from '#cluster/results/account.ts';
import { tellPeriod } from '#view/results/period-story.ts';
import { momentTexts } from '#cluster/results/period-moments.ts';
import type { Period } from '#cluster/results/period.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { columnsOf } from '#util/graphemes.ts';
import { momentText } from '#util/format.ts';
import { padEnd, wrap } from './wrap.ts';

/** A longer act has a line of its own. */
const ACT_COLUMNS_MAX = 28;
const LIVE_INDENT = 9;

const MORE = '[…]';
const MORE_HINT = ['', `${MORE} --only whole-story tells more.`];

/** @param isWhole whether to add what the window shows on a click */
function textOf(period: Period, protocol: AnyProtocol, isWhole: boolean): { text: string; isCut: boolean } {
  const { told, more } = tellPeriod(period, protocol);
  const isCut = !isWhole && more.length > 0;
  return { text: [...told, ...(isCut ? [MORE] : more)].join(' '), isCut };
}

/** Tells the periods of a finished run, each beside its act. */
export function storyLines(periods: readonly Period[], protocol: AnyProtocol, isWhole = false): string[] {
  const moments = momentTexts(periods);
  const timeWidth = moments.reduce((most, { length }) => Math.max(most, length), 0);
  const widths = periods.map(({ title }) => columnsOf(title)).filter((width) => width <= ACT_COLUMNS_MAX);
  const indent = timeWidth + widths.reduce((most, width) => Math.max(most, width), 0) + 4;
  const texts = periods.map((period) => textOf(period, protocol, isWhole));
  const lines = periods.flatMap((period, index) => {
    const heading = `${moments[index]!.padStart(timeWidth)}  ${period.title}`;
    const { text } = texts[index]!;
    if (text === '') return wrap(heading, timeWidth + 2);
    if (columnsOf(heading) + 2 <= indent) return wrap(padEnd(heading, indent) + text, indent);
    return [...wrap(heading, timeWidth + 2), ...wrap(' '.repeat(indent) + text, indent)];
  });
  return texts.some(({ isCut }) => isCut) ? [...lines, ...MORE_HINT] : lines;
}

/** Tells a run while it is watched: each act and decision at once, and a period's sentences when it ends. */
export class LiveStory {
  readonly #account: Account;
  readonly #protocol: AnyProtocol;
  readonly #isWhole: boolean;
  #isCut = false;
  #ended = 0;
  /** The act of the current period as it was printed. A further change may join it. */
  #heading = '';

  constructor(account: Account, protocol: AnyProtocol, isWhole: boolean) {
    this.#isWhole = isWhole;
    this.#account = account;
    this.#protocol = protocol;
  }

  /** Returns what has not been told of the periods up to `now` (µs). */
  lines(now: number, isEnd = false): string[] {
    const periods = this.#account.periods(now, this.#ended);
    const lines = periods.flatMap((period, index) => {
      const heading = period.title === this.#heading ? [] : ['', ...timedLines(period.from, period.title)];
      this.#heading = period.title;
      if (!isEnd && index === periods.length - 1) return heading;
      this.#ended++;
      this.#heading = '';
      const { text, isCut } = textOf(period, this.#protocol, this.#isWhole);
      this.#isCut ||= isCut;
      return text === '' ? heading : [...heading, ...wrap(' '.repeat(LIVE_INDENT) + text, LIVE_INDENT)];
    });
    return isEnd && this.#isCut ? [...lines, ...MORE_HINT] : lines;
  }

  news(at: number, text: string): string[] {
    return [...this.lines(at), ...timedLines(at, `  ${text}`)];
  }
}

function timedLines(at: number, text: string): string[] {
  return wrap(`${momentText(at, 1).padEnd(LIVE_INDENT - 1)} ${text}`, LIVE_INDENT + 2);
}
