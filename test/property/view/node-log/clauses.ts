/** Reads the lines of `--json --only steps` back, and finds each thing that they say among the exported events. */
import { expect } from 'vitest';

const NODES = String.raw`(?:itself|all|the others|\d+ nodes|[nc]\d+)(?:(?:, | and )[nc]\d+)*`;
const idOf = (node) => (node > 15 ? `c${node - 15}` : `n${node}`);

/** A clause that says that something was sent, and the kind of message. The group `to` has its receivers. */
const SENDS = [
  [/^prepares (?<word>\S+)$/, 'prepare'],
  [`^(?:re)?sends prepare (?<word>\\S+) to (?<to>${NODES})`, 'prepare'],
  [`^promises (?<word>\\S+) to (?<to>${NODES})`, 'promise'],
  [`^asks (?<to>${NODES})(?: again)? to accept (?<word>"[^"]*")?`, 'accept'],
  [/^accepts (?<word>"[^"]*") in/, 'accepted'],
  [/^refuses .*: it has promised (?<word>\S+)$/, 'nack|refuse'],
  [`^asks (?<to>${NODES}) for pre-votes for (?<word>.*)`, 'pre-?vote'],
  [`^(?:grants|refuses) (?<to>${NODES}) a pre-vote`, 'pre-?voted'],
  [`^asks (?<to>${NODES}) for votes in (?<word>term \\d+)`, 'request-?vote'],
  [`^votes for (?<to>${NODES}) in (?<word>term \\d+)`, 'vote'],
  [`^refuses (?<to>${NODES}) its vote`, 'refuse'],
  [`^rejects .* of term \\d+ from (?<to>${NODES})`, 'refuse'],
  [`^rejects the entries of (?<to>${NODES})`, 'mismatch'],
  [`^(?:re)?sends (?:it|them|entr[^(]*?) to (?<to>${NODES})$`, 'append'],
  [`^sends (?<to>${NODES}) its snapshot`, 'snap'],
  [`^confirms .*?to (?<to>${NODES})`, 'appended|accepted|done'],
  [`^asks (?<to>${NODES}) to confirm that it leads`, 'heartbeat|ping'],
  [`^answers (?<to>${NODES})(?::|, which)`, 'response|answer'],
  [`^turns (?<to>${NODES}) away`, 'redirect'],
  [`^forwards .* to (?<to>${NODES}): (?<word>.*)`, 'request'],
  [`^asks (?<to>${NODES})(?: again)?: `, 'request|read|write|cas'],
  [/^votes for \S+ \(epoch/, 'vote|notification'],
  [`^asks to follow (?<to>${NODES})`, 'follower-?info'],
  [`^proposes (?<word>epoch \\d+) to (?<to>${NODES})`, 'new-?epoch'],
  [`^accepts (?<word>epoch \\d+) of (?<to>${NODES})`, 'ack-?epoch'],
  [`^sends its history to (?<to>${NODES})`, 'new-?leader'],
  [`^proposes (?:it|them|transaction.*) to (?<to>${NODES})$`, 'propos'],
  [/^acknowledges/, 'ack'],
  [`^asks (?<to>${NODES}) to prepare (?<word>.*)`, 'prepare'],
  [/^votes yes on (?<word>"[^"]*")/, 'yes'],
  [/^votes no on (?<word>"[^"]*")/, 'no'],
  [`^tells (?<to>${NODES})(?: again)? to commit`, 'commit'],
  [`^tells (?<to>${NODES})(?: again)? to abort`, 'abort'],
  [`^sends (?<word>\\w+)(?: \\(.*\\))? to (?<to>${NODES})$`, '.'],
].map(([pattern, kind]) => [new RegExp(pattern), new RegExp(kind, 'i')]);

/** A clause that says that something was received. The group `from` has its senders. */
const RECEIPTS = [
  [`^has (?:a )?(?:late )?(?<word>promise)s? for (?<rank>\\S+) from (?:only )?(?<from>${NODES})`],
  [`^has (?:a )?(?<word>vote)s? for (?<rank>term \\d+) from (?<from>${NODES})$`],
  [`^has (?:a )?pre-votes? .*?from (?<from>${NODES})$`],
  [`^has a (?<word>yes|no) from (?:only )?(?<from>${NODES})$`],
  [`^(?:is|has been) (?:refused|told|turned away|answered) .*?by (?<from>${NODES})`],
  [`^hears that (?<from>${NODES}) (?:has|have|votes?|follows?|leads|wants? to follow|accepts?)\\b`],
  [`^(?:learns|hears) from (?<from>${NODES})`],
  [`^(?:appends|logs) .* from (?<from>${NODES})$`],
  [`^gets .* from (?<from>${NODES})$`],
  [`^ignores accept \\S+ from (?<from>${NODES}): it has voted for`],
].map(([pattern]) => new RegExp(pattern));

/** A clause that says that something else happened, and the type of event. */
const ACTIONS = [
  [/^(?:saves|appends|logs|adopts|begins epoch|starts term|enters term|follows \S+ in|accepts slot)/, 'save'],
  [/(?:is|are) (?:chosen|committed)(?: in instance.*)?$|^commits (?:entr|transaction)/, 'chosen'],
  [/^(?:commits|aborts) "|^reports .* as committed/, 'decided'],
  [/^(?:becomes leader|stops leading|reports that it)/, 'lead'],
  [/^times out|^still has no result|^has waited|^its timer/, 'timer|broken'],
  [/^now waits at least/, 'patience'],
  [/^finds that its connection/, 'broken'],
  [/^answers the client/, 'reply'],
  [/^wants "/, 'request'],
  [/^(?:re)?starts(?: with|$)/, 'start'],
];

/** Returns the nodes of a list, or `null` for one that only counts them. */
function nodesIn(list, self) {
  if (list === undefined || /^(all|the others|\d+ nodes)$/.test(list)) return null;
  return list.split(/, | and /).map((name) => (name === 'itself' ? self : name));
}

function expectClause(clause, line, own, servers) {
  const said = `${line.node} at event ${line.seq}: ${clause}`;
  for (const [pattern, kind] of SENDS) {
    const found = pattern.exec(clause);
    if (found === null) continue;
    const { to, word = '' } = found.groups ?? {};
    const sends = own.filter((one) => one.type === 'send' && kind.test(one.kind) && one.text.includes(word));
    const isEverybody = to === 'all' || to === 'the others' || clause.startsWith('prepares');
    const wanted = isEverybody ? servers.filter((node) => node !== line.node) : (nodesIn(to, line.node) ?? []);
    expect(sends.length, said).toBeGreaterThan(0);
    expect(
      sends.map((one) => idOf(one.to)),
      said,
    ).toEqual(expect.arrayContaining(wanted));
    return 1;
  }
  let checked = 0;
  for (const found of RECEIPTS.map((pattern) => pattern.exec(clause)).filter(Boolean)) {
    const { from, word = '', rank = '' } = found.groups;
    const senders = own
      .filter(({ type, text }) => type === 'deliver' && text.toLowerCase().includes(word) && text.includes(rank))
      .map(({ text }) => /^\S+ got (\w+)/.exec(text)[1].replace('its', line.node));
    expect(senders, said).toEqual(expect.arrayContaining(nodesIn(from, line.node) ?? [expect.any(String)]));
    checked = 1;
  }
  for (const [pattern, types] of ACTIONS) {
    if (!pattern.test(clause) || clause.startsWith('answers the client:')) continue;
    expect(
      own.some(({ type }) => types.split('|').includes(type)),
      said,
    ).toBe(true);
    checked = 1;
  }
  return checked;
}

/** The events' own words and fields, in which every name, rank, value and number of a line must occur. */
function wordsOf(own) {
  const words = own.flatMap(({ seq: _seq, at: _at, packet: _packet, due: _due, ...event }) => [
    JSON.stringify(event).replaceAll('\\"', '"'),
    ...[event.node, event.to, ...(event.quorum ?? [])].filter(Number.isInteger).map(idOf),
  ]);
  return words.join(' ');
}

/** @returns how many of the line's clauses were looked for one by one */
export function expectTrueLine(line, own, servers) {
  const words = wordsOf(own);
  // Counts, and entries that were deleted without a record, are not among the events.
  const text = line.text.replace(
    /\d+ (?:nodes|more|answers|records|\w+ from \d+ to \d+)|conflicting [^;]*|\[\d+\]/g,
    '',
  );
  for (const token of text.match(/"[^"\\]*"|\b[nc]\d+\b|\b\d+\.\d+\b/g) ?? [])
    expect(words, `${line.node} at event ${line.seq}: ${line.text}`).toContain(token);
  return line.text.split('; ').reduce((count, clause) => count + expectClause(clause, line, own, servers), 0);
}
