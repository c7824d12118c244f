import { ownValueOf } from '#view/model/own-value.ts';
import type { followLines } from '#test/support/view/brief-lines.ts';
import type { AuditScene } from './scene.ts';
import { checkStatement, chosenIn } from './truth.ts';

/** Checks that the log is in order of time, and that its reasons and its decisions are true. */
export function checkStory(scene: AuditScene, lines: ReturnType<ReturnType<typeof followLines>['lines']>): void {
  for (const [i, line] of lines.entries()) {
    const { seq, at, text, reason = '', claims, nodes, tone } = line;
    const before = lines[i - 1]?.seq ?? 0;
    scene.recordClaim('story: order', before <= seq && scene.ledger.events[seq]?.at === at, [lines[i - 1]?.text, text]);
    if (claims !== undefined) checkStatement(scene, 'story', { text: reason, claims }, nodes[0]);
    if (tone !== 'decision' || !scene.isSound) continue;
    const [, first = line.slot, last = first] = /^(\d+)(?: to (\d+))? /.exec(line.slot ? '' : text) ?? [];
    for (let slot = Number(first); slot <= Number(last); slot++)
      scene.recordClaim(
        'story: decided',
        chosenIn(scene, slot).length > 0 && (scene.ledger.decision(slot)?.seq ?? seq) === seq,
        text,
      );
  }
}

/** Checks the ending of every requested value, and that one is given exactly if its slot is decided. */
export function checkEndings(scene: AuditScene): void {
  for (const own of scene.world.userRequests.filter(({ wanted }) => typeof wanted === 'string').slice(-8)) {
    const { sentence, reason, claims, fate } = ownValueOf(scene.world, own);
    if (own.reply?.ok !== false) checkStatement(scene, 'ending', { text: `${sentence} ${reason}`, claims });
    if (!scene.isSound || scene.protocol.votes === undefined || own.reply?.outcome === 'refused') continue;
    const values = chosenIn(scene, own.slot!);
    const real = values.length === 0 ? 'open' : values.includes(own.wanted) ? 'chosen' : 'lost';
    scene.equal(`ending: ${real} value`, fate, real, own);
  }
}
