/** Tests the rules of two-phase commit. */
import { describe, expect, it } from 'vitest';
import { twophase } from '#protocols/twophase/machine.ts';
import { LoneNode, outline } from './lone-node.ts';

const message = <Type extends string>(type: Type) => ({ type, slot: 1, value: 'red' });
const TIMER = '1';

/** Returns n1 of three, waiting for the votes. */
function coordinator() {
  const n1 = new LoneNode(twophase, 1, 3);
  n1.asked(message('propose'));
  return n1;
}

describe('the coordinator', () => {
  it('the coordinator commits only when every participant has said yes', () => {
    const n1 = coordinator();
    for (let i = 0; i < 2; i++) expect(outline(n1.receives(2, message('yes')))).toEqual([]);
    expect(outline(n1.receives(3, message('yes')))).toContain('decided commit red');
  });

  it('the coordinator saves the outcome before it tells anybody', () => {
    const n1 = coordinator();
    n1.receives(2, message('yes'));
    expect(outline(n1.receives(3, message('yes')))).toEqual(['save', 'decided commit red', 'commit', 'commit']);
  });

  it('one no aborts the transaction, at the participant and at the coordinator', () => {
    const n2 = new LoneNode(twophase, 2, 3, { refuses: 2 });
    expect(outline(n2.receives(1, message('prepare')))).toEqual(['save', 'decided abort red', 'no']);
    expect(outline(coordinator().receives(2, message('no')))).toContain('decided abort red');
  });

  it('a coordinator that times out aborts, also after a restart', () => {
    const n1 = coordinator();
    expect(n1.restarts()).toMatchObject([{ type: 'setTimer', name: TIMER }]);
    expect(outline(n1.fires(TIMER))).toContain('decided abort red');
  });

  it('an outcome is final, whatever votes arrive later', () => {
    const n1 = coordinator();
    n1.fires(TIMER);
    expect(
      [n1.receives(2, message('yes')), n1.receives(3, message('yes')), n1.receives(3, message('no'))].flat(),
    ).toEqual([]);
  });

  it('the coordinator answers a question only once there is an outcome', () => {
    const n1 = coordinator();
    expect(outline(n1.receives(2, message('ask')))).toEqual([]);
    n1.fires(TIMER);
    expect(outline(n1.receives(2, message('ask')))).toEqual(['abort']);
  });
});

describe('a participant', () => {
  it('a participant saves its yes before it sends it', () => {
    expect(outline(new LoneNode(twophase, 2, 3).receives(1, message('prepare')))).toEqual(['save', 'yes']);
  });

  it('a participant that said yes never decides alone, even after a restart', () => {
    const n2 = new LoneNode(twophase, 2, 3);
    n2.receives(1, message('prepare'));
    expect(outline([...n2.fires(TIMER), ...n2.restarts(), ...n2.fires(TIMER)])).toEqual(['ask', 'ask']);
  });

  it('a late prepare does not reopen an aborted transaction', () => {
    const n2 = new LoneNode(twophase, 2, 3);
    n2.receives(1, message('abort'));
    expect(n2.receives(1, message('prepare'))).toEqual([]);
  });
});
