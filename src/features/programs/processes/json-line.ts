/** Whether the line ends a step. A list of messages is not parsed here: the step parses it, and reports bad JSON. */
export function isAnswer(line: string): boolean {
  return (line.startsWith('[{"') && line.endsWith('}]')) || jsonOn(line) !== null;
}

function jsonOn(line: string): object | null {
  if (!/^\s*[[{]/.test(line)) return null;
  try {
    return JSON.parse(line) as object;
  } catch {
    return null;
  }
}

/** Returns the kind of program that prints such a line, or null if the line holds no message. */
export function modeOf(line: string): 'wall-clock' | 'lock-step' | null {
  const json = jsonOn(line);
  if (Array.isArray(json)) return json.every(isMessage) ? 'lock-step' : null;
  return isMessage(json) ? 'wall-clock' : null;
}

function isMessage(json: unknown): boolean {
  return typeof json === 'object' && json !== null && 'dest' in json && 'body' in json;
}
