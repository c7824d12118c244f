import { afterEach, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import ProtocolPanel from '#renderer/panels/settings/ProtocolPanel.vue';
import { clear, one, play, scene, settled, show } from '../support/mounting.ts';

const SECOND = 1_000_000;
afterEach(clear);

it('Fit the timers lengthens what the network has outgrown, with one command, also in the past', async () => {
  const on = await scene({ protocol: 'raft', us: 10 * SECOND });
  show(ProtocolPanel);
  const button = one('[data-action="fit-timers"]');
  expect(button.getAttribute('aria-disabled')).toBe('true');

  await on.run.command({ type: 'network', settings: { latency: { distribution: 'constant', min: 3.5 * SECOND } } });
  await play(on, 20 * SECOND);
  const { seq, config } = on.run.world!;
  await play(on, 10 * SECOND);
  on.timeline.seek(seq);
  await settled();
  button.click();
  await settled();
  expect(on.run.world!.config).toEqual({
    ...(config as object),
    heartbeat: 5 * SECOND,
    electionMin: 20 * SECOND,
    electionMax: 40 * SECOND,
    retryAfter: 10 * SECOND,
    clientTimeout: 30 * SECOND,
  });
  expect(on.ui.toasts.at(-1)).toMatchObject({
    title: 'The timers were fitted',
    detail: expect.stringMatching(/^Heartbeat 5 s, /),
  });
  await play(on, SECOND);
  expect(on.branches.current).toMatchObject({ id: 2, name: 'Timers lengthened' });
  expect(useActions().bind('fit-timers').blocked).toBe('No timer can be fitted any better.');

  await on.branches.undo();
  await settled();
  expect(on.run.world!.config).toEqual(config);
});
