/** Rescues a `trace` that was pasted from a slide, where YAML trips over colons, bullets, brackets and quotes. */

/** The lines under `trace:`, up to the next field. */
const TRACE_BLOCK = /^(trace:[ \t]*(?:#.*)?\n)((?:(?![\p{L}"']|---|\.\.\.).*(?:\n|$))+)/imu;
const QUOTED = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')\s*(?:#.*)?$/;
const HARMLESS = /^\p{L}[^:#]*(?:#(?!\d).*)?$/u;

/** Makes each line under `trace:` one list entry with exactly that text. Line numbers stay. */
export function withQuotedSteps(text: string): string {
  return text.replace(TRACE_BLOCK, (whole, head: string, block: string) => {
    if (/^\s*(?:\[(?!\w+\])|[|>][-+]?\n)/.test(block)) return whole;
    const lines = block.split('\n');
    const entries: { readonly at: number; readonly depth: number; step: string }[] = [];
    for (const [at, line] of lines.entries()) {
      const [, indent = '', dash, step = ''] = /^(\s*)(-(?:\s+|$))?(.*)$/s.exec(line)!;
      if (step === '' || /^#(?!\d)/.test(step) || (dash === undefined && step.startsWith('#'))) continue;
      const last = entries.at(-1);
      // YAML continues an entry on a line that is indented further.
      if (dash === undefined && last !== undefined && indent.length > last.depth && !last.step.includes('#'))
        last.step += ` ${step}`;
      else entries.push({ at, depth: dash === undefined ? Infinity : indent.length, step });
      lines[at] = '';
    }
    const indent = /^ *(?=-\s)/m.exec(block)?.[0] ?? '';
    for (const { at, step } of entries)
      lines[at] = `${indent}- ${QUOTED.test(step) || HARMLESS.test(step) ? step : JSON.stringify(step)}`;
    return head + lines.join('\n');
  });
}
