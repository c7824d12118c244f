import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import { useStepping } from '#renderer/stores/time/stepping.ts';
import { one, settled, type TestScene } from '../../support/mounting.ts';
import { clearStage, stage, stubStageLayout } from '../../stage/stage-scene.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

async function proposed(): Promise<TestScene> {
  const on = await stage(0);
  await on.run.setPlayback({ playing: false });
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await on.bridge.request('playback:step', { due: true });
  await on.run.command({ type: 'propose', node: 1, value: 'red' });
  await on.bridge.request('playback:step', { due: true });
  await settled();
  return on;
}

async function pressed(action: string): Promise<string> {
  useActions().perform(action);
  await settled();
  return useStepping().said;
}

describe('the step buttons', () => {
  it('each press delivers a message of the ballot and says what its receiver did', async () => {
    const on = await proposed();
    const said: string[] = [];
    while (on.run.world!.chosen.get(1)?.knownTo.size !== 5 && said.length < 50) said.push(await pressed('step'));
    expect(new Set(said).size).toBe(said.length);
    for (const text of said) expect(text).toMatch(/^n\d got .+, and .+\.$/);
    expect(said.filter((text) => text.includes('got query'))).toEqual([]);
    expect(said[0]).toMatch(/^n\d got prepare 1\.1 from n1, and sent promise 1\.1.* to n1\.$/);
    expect(said.filter((text) => text.includes('learned that red is chosen'))).toHaveLength(5);
    expect(one('.headline .why').textContent).toContain(said.at(-1));
  });

  it('stepping back and forward in the past visits the same steps', async () => {
    await proposed();
    const said = [await pressed('step'), await pressed('step'), await pressed('step')];
    expect([await pressed('step-back'), await pressed('step-back')]).toEqual([said[1], said[0]]);
    expect([await pressed('step'), await pressed('step')]).toEqual([said[1], said[2]]);
  });

  it('a step per phase reaches the choice in three presses', async () => {
    const on = await proposed();
    expect(await pressed('step-phase')).toBe('Delivered: prepare 1.1 to n2, n3, n4 and n5.');
    expect(await pressed('step-phase')).toMatch(/^Delivered: promise 1\.1.* to n1\.$/);
    expect(on.run.world!.chosenCount).toBe(0);
    expect(await pressed('step-phase')).toContain('accept 1.1 red to n2, n3, n4 and n5');
    expect(on.run.world!.chosenCount).toBe(1);
  });

  it('a node that is asked is the subject of what it then does', async () => {
    const on = await stage(0);
    await on.run.command({ type: 'client', settings: { enabled: true } });
    let said = '';
    for (let presses = 0; presses < 20 && !said.includes('sent prepare'); presses++) said = await pressed('step-phase');
    expect(said).toMatch(/^n\d got a request \(propose "\w+".*\), and sent prepare 1\.\d to /);
  });

  it('a cluster that only gossips says so', async () => {
    const on = await stage(0);
    await on.run.command({ type: 'client', settings: { enabled: false } });
    await on.bridge.request('playback:step', { due: true });
    await settled();
    expect(await pressed('step')).toContain('Only routine messages');
  });
});
