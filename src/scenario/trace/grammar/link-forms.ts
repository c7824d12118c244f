/** The forms that cut and restore links. */
import type { LinkStep } from '#protocols/kit/trace.ts';
import { directionsOfStep } from '#cluster/by-hand/link-step.ts';
import { subject, type Form } from './form.ts';
import { namedNode, nodes, oneNode } from './nodes.ts';
import { either, optional, set, verb, type Rule } from './rules.ts';

const near = nodes('from');
const far = nodes('to');
const oneWay = set({ oneWay: true });

/** Elsewhere, `A-C` is the range from A to C. */
const dashed: Rule = (cursor) => {
  const { text } = cursor.word();
  const [from, to, ...more] = text.split(/[-–—↔]+/).map((name) => namedNode(cursor, name));
  if (!from || !to || more.length > 0 || cursor.roster.node(text) !== null) return false;
  return cursor.take(1, { from: [from], to: [to] });
};
/** With more nodes, `and` would not say where the first list ends. */
const pair: Rule = [oneNode('from'), optional('and'), oneNode('to')];
const bothWays = optional('both ways|in both directions');
const ends = either(
  [optional('from'), near, '→|to', far, either('both ways|in both directions', [optional('one way|only'), oneWay])],
  [far, '←', near, oneWay],
  [near, '<->|<-->|<=>|↔|⇄|⟷|-|--|–|—', far, bothWays],
  [optional('between'), either(dashed, pair), bothWays],
);
const LINK = 'the link|the links|link|links|the connection|connection';

const CANNOT = "cannot|can't|can’t|can not|can no longer";
const REACH = 'reach|send to';
const HEAR = 'hear|hear from';
const EACH_OTHER = 'reach each other|talk to each other|hear each other|communicate|talk';
const RESTORE = 'restore|restores|mend|mends|repair|repairs|heal|heals|fix|reconnect';

function linkStep(type: LinkStep['type']): Form['step'] {
  return ({ from = [], to = [], oneWay, refuse }) => {
    const step = { type, from, to, ...(oneWay && { oneWay }) };
    return directionsOfStep(step).length > 0 ? step : refuse('a link joins two different nodes');
  };
}

export const LINK_FORMS: readonly Form[] = [
  {
    syntax: 'cut NODES <-> NODES',
    meaning: 'The links between the two lists fail both ways, or with `->` in that direction only. Other links stay',
    examples: ['cut the link between A and C', 'A is cut off from C', 'cut A -> C', 'A cannot reach C'],
    spellings: [
      [verb('cut|cuts|break|sever|block|disconnect'), optional(LINK), ends],
      [LINK, ends, verb('is cut|are cut|fails|fail|breaks|break|goes down|go down|is down|are down')],
      [subject(), optional('is|are|gets|get'), verb('cut off|cut-off|isolated|disconnected'), 'from', far],
      [verb('cut off|cut|isolate|disconnect'), near, optional('off'), 'from', far],
      [pair, CANNOT, verb(EACH_OTHER)],
      [subject(), CANNOT, verb(REACH), far, oneWay],
      [far, CANNOT, verb(HEAR), near, oneWay],
    ],
    step: linkStep('cut'),
  },
  {
    syntax: 'restore NODES <-> NODES',
    meaning: 'These cut links work again, or with `->` that direction does',
    examples: ['restore the link between A and C', 'mend A -> C', 'A can reach C again'],
    spellings: [
      [verb('reconnect'), near, 'to|with', far],
      [verb(RESTORE), optional(LINK), ends],
      [LINK, ends, verb('is restored|are restored|is mended|is repaired|is healed|heals|heal|comes back|is back')],
      [subject(), verb('is reconnected|are reconnected|reconnects|reconnect'), 'to|with', far],
      [pair, verb('are reconnected|reconnect')],
      [subject(), verb('is no longer cut off|are no longer cut off'), 'from', far],
      [pair, 'can', verb(EACH_OTHER), optional('again')],
      [subject(), 'can', verb(REACH), far, optional('again'), oneWay],
      [subject(), 'reaches|reach', far, verb('again'), oneWay],
      [far, 'can', verb(HEAR), near, optional('again'), oneWay],
    ],
    step: linkStep('mend'),
  },
  {
    syntax: 'restore all links',
    meaning: 'Every cut link works again. A partition stays',
    examples: ['restore all links', 'mend all cuts'],
    spellings: [
      [verb(RESTORE), 'all links|all cuts|all cut links|the links|the cuts'],
      [verb('mend'), optional('all')],
      ['all links', verb('are restored|are mended|are repaired')],
    ],
    step: () => ({ type: 'mend' }),
  },
];
