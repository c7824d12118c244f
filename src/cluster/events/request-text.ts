import { ENGINE_WHOLE_CHARACTERS } from '#protocols/kit/engine.ts';

const LONE_SURROGATE = /\p{Surrogate}/gu;

export function requestText(engine: number, body: unknown): string {
  const text = JSON.stringify(body);
  // `JSON.stringify` writes `\ud…` for lone surrogates. A false match on an escaped backslash only costs a second pass.
  if (engine < ENGINE_WHOLE_CHARACTERS || !text.includes(String.raw`\ud`)) return text;
  return JSON.stringify(body, (_key, value: unknown) =>
    typeof value === 'string' ? value.replace(LONE_SURROGATE, '\ufffd') : value,
  );
}
