import type { NumberRange } from '#protocols/kit/settings.ts';

export const LOAD_SWITCH = 'Clients send requests';
export const CLIENT_SWITCH = 'Keep proposing';

export const sessionsField: NumberRange = {
  type: 'number',
  label: 'Sessions',
  unit: 'count',
  min: 1,
  max: 64,
  meaning: 'How many operations each client runs at the same time, each in its own session.',
};
export const pauseField: NumberRange = {
  type: 'number',
  label: 'Pause',
  unit: 'µs',
  min: 0,
  max: 60_000_000,
  meaning:
    'Mean time between a reply and the next operation of the same session. Each pause varies by up to 50 % either way.',
};
export const keysField: NumberRange = {
  type: 'number',
  label: 'Keys',
  unit: 'count',
  min: 1,
  max: 64,
  meaning: 'How many keys there are: x1, x2 and so on.',
};
export const hotField: NumberRange = {
  type: 'number',
  label: 'Hot key',
  unit: 'percent',
  min: 0,
  max: 100,
  meaning: 'The percentage of operations that use the key x1.',
};

const INTERVAL_MIN_US = 1000;
const INTERVAL_MAX_US = 600_000_000;
export const intervalField: NumberRange = {
  type: 'number',
  label: 'Interval',
  unit: 'µs',
  min: INTERVAL_MIN_US,
  max: INTERVAL_MAX_US,
  meaning: 'Mean time between two proposals. Each interval varies by up to 50 % either way.',
};
