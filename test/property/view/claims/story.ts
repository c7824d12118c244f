import type { StoryEntry } from '#renderer/panels/story/entries.ts';
import { ownValueOf } from '#view/model/own-value.ts';
import { holdersIn } from './ledger.ts';
import type { AuditScene } from './scene.ts';
import { checkStatement, chosenIn } from './truth.ts';

/** Checks that the story is in order of time, and that its folded decisions and its elections are true. */
export function checkStory(scene: AuditScene, entries: readonly StoryEntry[]): void {
  const { ledger, protocol } = scene;
  for (const [i, entry] of entries.entries()) {
    const { seq, at, title, detail = '', node } = entry;
    const before = entries[i - 1]?.seq ?? 0;
    scene.recordClaim('story: order', before <= seq && ledger.events[seq]?.at === at, [entries[i - 1], entry]);
    if (entry.claims !== undefined)
      checkStatement(
        scene,
        'story',
        { text: entry.tone === 'own' ? detail : `${title} ${detail}`, claims: entry.claims },
        node,
      );
    if (entry.span !== undefined) {
      const [from, until] = entry.span;
      const isInOrder = (entries[i - 1]?.at ?? 0) <= from.at && from.seq <= until.seq;
      scene.recordClaim('story: span', entry.span.some((end) => end.at === at) && isInOrder, entry);
    }
    const range = /(\d+) (?:to|and) (\d+) are \w+$/.exec(title);
    for (let slot = Number(range?.[1]); scene.isSound && slot <= Number(range?.[2]); slot++) {
      const decided = ledger.decision(slot)?.seq ?? seq;
      scene.recordClaim(
        'story: folded',
        chosenIn(scene, slot).length > 0 && before <= decided && decided <= seq,
        entry,
      );
    }
    if (!/^n\d+ wins /.test(title)) continue;
    const round = Number(/ (\d+)/.exec(title)![1]);
    const kind = ['promise', 'ack-epoch', 'vote'].find((one) => protocol.messages.some(({ name }) => name === one))!;
    for (const voter of holdersIn(detail)) {
      const hasVoted = scene.messages(voter.node, kind).some(({ to, arrived = Infinity, message }) => {
        const voted = message.term ?? message.epoch;
        return to === node && arrived < seq && ((message.ballot as { round: number })?.round ?? voted) === round;
      });
      scene.recordClaim('story: voter', hasVoted, entry);
    }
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
