import type { WindowSnapshot } from './probe.ts';
import type { Traffic } from './tap.ts';

export interface MonkeyStepResult extends Traffic {
  readonly before: WindowSnapshot;
  readonly after: WindowSnapshot;
  readonly toasts: readonly string[];
}

/** Part of every text that the monkey types into a text field. */
export const MARK = 'zq';

/** Legitimate refusals, as `channel: error`. */
const ALLOWED_REFUSALS: readonly RegExp[] = [
  /: cancelled$/,
  // Only the engine knows which regions were cut off, and what a search covers.
  /:command: region .* is already up and connected$/,
  /a search does not cover non-voting members$/,
  /a search would give away the hidden flaw of this run$/,
  // Only the journal has every act of the run.
  /^repeat:open: (Nothing has happened yet|.* cannot be repeated, because other seeds)/,
  // Only the cluster knows which links a pattern cuts.
  /:command: these links are already cut$/,
  // The window cannot know in advance that a packet will be lost, or will arrive during the click.
  /:command: packet \d+ .*(its connection|is cut|across a cut|not in flight)/,
];

/** Requests that the window sends by itself, and whose reply it may discard. */
const BACKGROUND =
  /^(timeline:(seek|events|overview|service|periods|inspect)|history:linearize|node:inspect|compare:(worlds|explain)|challenge:status|stage:places|future:(decision|disaster|remedies-played))$/;

/** Returns the actions that the main process refused or that the window reported as failed. */
export function failures({ requests, toasts, paths, after }: MonkeyStepResult): string[] {
  const refused = requests.filter(({ error }) => error !== '');
  const hadNoFolder = paths.some((path) => /[/\\]missing[/\\]/.test(path));
  const excused = refused.filter(
    ({ channel, error }) =>
      !error.includes('internal error') &&
      ((hadNoFolder && /folder/.test(error)) ||
        // A pasted scenario may be invalid, but then the editor must say why.
        after.stepProblems.some((problem) => problem.includes(error.slice(1))) ||
        ALLOWED_REFUSALS.some((pattern) => pattern.test(`${channel}: ${error}`))),
  );
  return [
    ...refused
      .filter(
        (one) => !excused.includes(one) && (!BACKGROUND.test(one.channel) || /internal error|must be/.test(one.error)),
      )
      .map(({ channel, argument, error }) => `${channel} ${argument.slice(0, 300)} was refused: ${error}`),
    ...toasts.filter(
      (toast) =>
        // This toast is expected for a user's program, which may lose data in a crash or when its disk is erased.
        !(after.protocols.includes('program') && toast.includes('is not linearizable')) &&
        // The monkey also types words into the fields beside the sliders, and numbers outside a field's range.
        !/^hint: Could not change (loss|latency|“.*”)\. “.*” is not /.test(toast) &&
        // Every proposer may be down, or busy with an earlier value.
        !/^hint: Could not propose the value\. (\S+ is already proposing |No \w+ is running\.)/.test(toast) &&
        // The monkey may have selected a node that is down.
        !/^hint: Could not \w+ the value\. \S+ is down\. Restart it/.test(toast) &&
        // The monkey may crash a node for which the scenario still has a command.
        !/^problem: A command of the scenario .* was skipped: \S+ is down;/.test(toast) &&
        /^problem: |^\w+: Could not /.test(toast) &&
        !excused.some(({ error }) => toast.includes(error.slice(1))),
    ),
  ];
}

/**
 * Returns the input that was lost when a dialog closed.
 * @param submitted whether the step submitted the dialog's form
 */
export function lostText({ before, after, requests, paths }: MonkeyStepResult, submitted: boolean): string[] {
  if (after.dialog === before.dialog || before.dialog === 'Find or do') return [];
  const failed = paths.includes('') || requests.some(({ channel, error }) => error !== '' && !BACKGROUND.test(channel));
  if (failed) return before.fields.filter((text) => text !== '');
  const isSent = (text: string) => requests.some(({ argument }) => argument.includes(JSON.stringify(text.trim())));
  return submitted ? before.fields.filter((text) => text.includes(MARK) && !isSent(text)) : [];
}
