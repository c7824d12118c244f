/** Holds a step's outcome against the model: every sentence is true, and every answer and choice is told. */
import type { TraceStep } from '#protocols/kit/trace.ts';
import { ballotText, type Reply, type Vote } from './nodes.ts';
import { reportedTo, type PaperTrace } from './steps.ts';

const nodesIn = (text: string): number[] => [...text.matchAll(/\bn(\d+)/g)].map(([, node]) => Number(node));
const ballotIn = (text: string): number =>
  text
    .split('.')
    .map(Number)
    .reduce((round, node) => 100 * round + node);
const voteText = ({ value, ballot }: Vote): string => `${value} in ${ballotText(ballot)}`;
const counted = (count: number, noun: string): string => `${count || 'no'} ${noun}${count > 1 ? 's' : ''}`;
const share = (count: number, needed: number, noun: string): string =>
  needed === 1 ? `no ${noun}, but needs 1` : `${count || 'none'} of the ${needed} ${noun}s that it needs`;
const listed = (items: readonly string[]): string => items.join(', ').replace(/, (?!.*, )/, ' and ');
const requestText = ({ value, ballot }: Reply): string => `${value ? 'accept' : 'prepare'} ${ballotText(ballot)}`;

/** Whether a majority has accepted the value in one ballot. A mutant may have announced its votes without saving them. */
function isDecided({ replies, majority }: PaperTrace, slot: number, value: string): boolean {
  const votes = replies.filter((one) => one.did === 'accepted' && one.slot === slot && one.value === value);
  const voters = (ballot: number) => new Set(votes.filter((one) => one.ballot === ballot).map(({ node }) => node));
  return votes.some(({ ballot }) => voters(ballot).size >= majority);
}

/** Splits a sentence about several learners or proposers into one for each. */
function forEachNode(sentence: string): string[] {
  const [, place = '', names, verb, rest] =
    /^(In instance \d+: )?(.* and n\d+) (know|believe|learn|hear|count)( .*)/.exec(sentence) ?? [];
  return names ? nodesIn(names).map((node) => `${place}n${node} ${verb}s${rest.replace('each', 'it')}`) : [sentence];
}

/** Returns what is wrong with an outcome. A sentence of an unknown form is wrong. */
export function faultsIn(outcome: string, model: PaperTrace, step: TraceStep, stepSlot: number): string[] {
  const { now, majority } = model;
  const untold = new Set<unknown>([...now.replies, ...now.chosen]);
  // A proposer's own sentence covers the promises that return to it.
  for (const reply of now.replies)
    if (step.type === 'prepare' && reply.did === 'promise' && reply.heardBy.has(step.node)) untold.delete(reply);
  const mistakes = now.replies.flatMap((reply) => mistakeIn(reply, model) ?? []);
  if (mistakes.length > 0 && !outcome.includes('That breaks ')) untold.add('a broken rule');
  const isMistake = (names: string, request: string, action: string): boolean =>
    nodesIn(names).every((node) =>
      mistakes.some(({ reply, did }) => reply.node === node && requestText(reply) === request && did.test(action)),
    );
  const tells = (facts: readonly unknown[]): boolean => facts.map((fact) => untold.delete(fact)).length > 0;
  const sentences = outcome.slice(0, -1).split('. ').flatMap(forEachNode);

  function isTrue(sentence: string, slot: number): boolean {
    const who = nodesIn(sentence);
    const own = model.at(who[0], slot);
    const answered = (did: Reply['did'], fits: (reply: Reply) => boolean): boolean =>
      who.every((node) =>
        tells(now.replies.filter((one) => one.node === node && one.slot === slot && one.did === did && fits(one))),
      );
    const isLost = (kind: string): boolean =>
      now.lost.some((one) => one.kind === kind && one.to === (who[0] ?? one.to));
    const areGroups = (texts: string[]) =>
      String(
        texts
          .map(nodesIn)
          .map((one) => `${one}|`)
          .sort(),
      ) === String(model.groups.map((one) => `${one.toSorted()}|`).sort());
    /** Whether each of the first nodes reaches each of the others, or with `false`, none does. */
    const reach = (near: string, far: string, can: boolean): boolean =>
      nodesIn(near).every((from) => nodesIn(far).every((to) => model.reaches({ from, to }) === can));
    const rules: [RegExp, (...parts: string[]) => boolean][] = [
      [
        /^(?:As a result, two|Two) values are chosen in instance (\d+): \S+ = "(.*?)".* and \S+ = "(.*?)"/,
        (instance, ...values) =>
          values[0] !== values[1] && values.every((value) => isDecided(model, Number(instance), value)),
      ],
      [/^(?:That breaks the|So|As a result,) /, () => model.setup.mutant !== undefined],
      [/ such a mistake too$/, () => who.every((node) => mistakes.some(({ reply }) => reply.node === node))],
      [
        /^(n.*) ha\w+ promised ballot (\S+), but do\w* not refuse n\d+’s (\w+ [\d.]+)/,
        (names, promised, request) => isMistake(names, request, `past ${promised}`),
      ],
      [
        /^On n\d+’s (\w+ [\d.]+).*?, ((?:n\d+(?:, | and )?)+) (.*)/,
        (request, names, action) => isMistake(names, request, action),
      ],
      // A later consequence of a mistake, in the words of the check that finds it.
      [/^n\d+ (?:had )?[a-z]+ed .* in instance \d/, () => model.setup.mutant !== undefined],
      [/^True: no ballot/, () => model.chosen(slot).length === 0],
      [
        /^True: (.*)/,
        (rest) =>
          rest
            .split('; ')
            .every((part) =>
              nodesIn(part).every((node) =>
                model.replies.some(
                  (one) => one.node === node && one.slot === slot && part.endsWith(pastText(one, model)),
                ),
              ),
            ),
      ],
      [
        /^The accepts for (.*) wait$/,
        (vote) => model.inFlight.some((one) => one.kind === 'accept' && one.slot === slot && voteText(one) === vote),
      ],
      [/\d accepts? (\w+ in \S+)$/, (vote) => answered('accepted', (one) => voteText(one) === vote)],
      [
        /\d promises? ([\d.]+)(?:, reporting (.*))?$/,
        (ballot, vote = null) =>
          answered(
            'promise',
            (one) => one.ballot === ballotIn(ballot) && vote === (one.before.vote && voteText(one.before.vote)),
          ),
      ],
      [
        / (refuse|ignore)s?(?: it| (\w+ \S+))?, having promised ([\d.]+)/,
        (verb, request, promised) =>
          answered(
            verb === 'refuse' ? 'nack' : 'ignore',
            (one) => (request ?? requestText(one)) === requestText(one) && one.before.promised === ballotIn(promised),
          ),
      ],
      [
        /^Ballot (\S+) has (.*), and can no longer win: (.*)/,
        (ballot, count, why) =>
          count === counted(model.voters(slot, ballotIn(ballot)).length, 'vote') &&
          why === barsOf(model, slot, ballotIn(ballot)),
      ],
      [
        /^(?:In its earlier ballot \S+, )?n\d+ has (.*), and ballot (\S+) can no longer win: (.*)/,
        (count, ballot, why) =>
          count === counted(own.proposals.get(ballotIn(ballot)).promises.size, 'promise') &&
          why === barsOf(model, slot, ballotIn(ballot)),
      ],
      [
        /^Ballot (\S+) has (.*)/,
        (ballot, rest) => {
          const { length } = model.voters(slot, ballotIn(ballot));
          return (
            length < majority &&
            barsOf(model, slot, ballotIn(ballot)) === null &&
            rest === share(length, majority, 'vote')
          );
        },
      ],
      [
        / hears of the higher ballot (\S+)$/,
        (ballot) =>
          now.arrived.some(
            (one) => one.kind === 'nack' && one.to === who[0] && one.slot === slot && one.promised === ballotIn(ballot),
          ),
      ],
      [
        /^(?:In its earlier ballot (\S+), )?n\d+ (has (?:\w+ of the )?\w+ promise.*|hears of .*)/,
        (earlier, rest) => {
          const latest = Math.max(...own.proposals.keys());
          return (
            earlier !== ballotText(latest) &&
            (!rest.includes('needs') || barsOf(model, slot, earlier ? ballotIn(earlier) : latest) === null) &&
            rest === proposerText(own.proposals.get(earlier ? ballotIn(earlier) : latest), majority)
          );
        },
      ],
      [/ has sent (\w+) in (\S+), and keeps/, (value, ballot) => own.proposals.get(ballotIn(ballot))?.value === value],
      [/ no longer works on ballot (\S+)$/, (ballot) => !own.proposals.has(ballotIn(ballot))],
      [
        /^No step names a value for n\d+, so it sends (\w+)$/,
        (value) => [...own.proposals.values()].some((one) => one.value === value),
      ],
      [
        / (knows|believes) that (\w+) is chosen$/,
        (verb, value) => own.learned?.value === value && (verb === 'knows') === model.chosen(slot).includes(value),
      ],
      [/ counts no vote$/, () => !own.learned && own.heard.size === 0],
      [
        / learns nothing yet: it has (.*)/,
        (text) => {
          const heard = [...own.heard].map(([ballot, { size }]) => [size, ballotText(ballot)] as const);
          const each = listed(heard.map(([size, ballot]) => `${counted(size, 'vote')} in ${ballot}`));
          const [size, ballot] = heard[0]!;
          const one = `${share(size, majority, 'vote')} in ballot ${ballot}`;
          return (
            !own.learned && text === (heard.length === 1 ? one : `${each}, but needs ${majority} in the same ballot`)
          );
        },
      ],
      [
        /^Now (\w+) is chosen(?: in instance (\d+))?( too)?$/,
        (value, place = '1', too) =>
          untold.delete(`${place} ${value}`) && (!too || model.chosen(Number(place)).length > 1),
      ],
      [/\d is down(?:, so the (\w+) is lost)?$/, (kind) => model.down.has(who[0]) && (!kind || isLost(kind))],
      [/ (?:has only what was saved|is up again)$/, () => step.type === 'restart'],
      [/ is cut off, so the (\w+) is lost$/, (kind) => isLost(kind) && now.lost.some((one) => !model.reaches(one))],
      [
        /^The link from n(\d+) to n(\d+) is cut, so the (\w+) is lost$/,
        (from, to, kind) => {
          // The sentence also tells which reply the voter gave.
          tells(now.replies.filter((one) => one.node === Number(from) && one.did === kind));
          return model.cuts.has(`${from}>${to}`) && now.lost.some((one) => one.kind === kind && one.to === Number(to));
        },
      ],
      [/^The (\w+) left while/, (kind) => isLost(kind) && now.lost.some((one) => one.isDoomed && model.reaches(one))],
      [
        /(.*) cut off(?: from n\d+)?, so TCP keeps the (\w+) until/,
        (names, kind) =>
          nodesIn(names).every((to) =>
            model.inFlight.some((one) => one.kind === kind && one.to === to && !model.reaches(one)),
          ),
      ],
      [/(?:^The| has lost the connection, so the) (\w+) is lost$/, isLost],
      [/^(?:Its|Their) connections break, which loses (.*)/, (kinds) => kinds.split(/, | and /).every(isLost)],
      [
        /(reset, and )?(\d+) messages? \w+ lost/,
        (reset, count) => Number(count) === now.lost.length && (!reset || model.setup.isTcp),
      ],
      [/^(?:No message was waiting|TCP will send it again)$/, () => now.lost.length === 0],
      [/^(?:Nothing|(\d+) messages?) arrives?$/, (count = '0') => Number(count) === now.arrived.length],
      [/^A copy of the (\w+) waits too$/, (kind) => model.inFlight.at(-1).kind === kind],
      [/^All nodes are connected$/, () => model.groups.length === 1 && model.cuts.size === 0],
      [
        /^(.*) (?:is|are) a bridge: (.*) still cannot reach (.*)$/,
        (shared, a, b) => reach(a, b, false) && reach(shared, a, true) && reach(shared, b, true),
      ],
      [/^There is no partition, but cut links/, () => model.groups.length === 1 && model.cuts.size > 0],
      [/^No link is cut, but/, () => model.groups.length > 1 && model.cuts.size === 0],
      [/ restored, but the partition stays$/, () => !reach(`n${step.from[0]}`, `n${step.to.join(' n')}`, true)],
      [/^(\S+) and (\S+) can(not)? reach each other$/, (a, b, not) => reach(a, b, !not) && reach(b, a, !not)],
      [/^(.*) can(not)? reach (.*), (?:and|nor) the reverse$/, (a, not, b) => reach(a, b, !not) && reach(b, a, !not)],
      [/^(.*?) can(not)? reach (.*), but .* still/, (a, not, b) => reach(a, b, !not) && reach(b, a, Boolean(not))],
      [/^(.*) can reach (.*)$/, (a, b) => reach(a, b, true)],
      [/^(.*) cannot reach (.*)$/, (a, b) => (step.type === 'cut' ? reach(a, b, false) : areGroups([a, b]))],
      [/^There are \d islands: (.*)/, (groups) => areGroups(groups.split('; '))],
      [/ sends? nothing$/, () => now.replies.length === 0],
      [
        / sends? (\w+) .*to n/,
        (kind) => [...model.inFlight, ...now.lost].some((one) => one.kind === kind && one.from === who[0]),
      ],
    ];
    const [form, holds] = rules.find(([one]) => one.test(sentence)) ?? [];
    return form !== undefined && holds(...form.exec(sentence)!.slice(1));
  }

  const wrong = sentences.filter((text) => {
    const [, slot = stepSlot, sentence] = /^(?:In instance (\d+): )?(.*)/.exec(text)!;
    return !isTrue(sentence, Number(slot));
  });
  if (now.lost.length > 0 && !/lost|loses/.test(outcome)) untold.add('a loss');
  for (const { kind, to } of now.arrived) {
    const verbs = { promise: 'has|hears|no longer', accepted: 'knows|believes|learns', learned: 'knows|believes' }[
      kind
    ];
    if (verbs && !new RegExp(`n${to} (${verbs})`).test(sentences.join())) untold.add(`the ${kind} for n${to}`);
  }
  return [...wrong, ...[...untold].map((fact) => `untold: ${JSON.stringify(fact)}`)];
}

/** Returns the words for a mutant's reply that the paper forbids. */
function mistakeIn(reply: Reply, { setup: { mutant, nacks } }: PaperTrace) {
  const { did, ballot, value, before } = reply;
  if (did === 'accepted' && ballot < before.promised)
    return { reply, did: nacks ? RegExp(`^past ${ballotText(before.promised)}$`) : /^wrongly sends? accepted/ };
  if (did === 'accepted' && mutant === 'vote-not-stored' && (!before.vote || voteText(before.vote) !== voteText(reply)))
    return { reply, did: RegExp(`${before.vote ? '^remember.*instead of' : 'not remember'} the vote for ${value}`) };
  return reply.hidden
    ? { reply, did: RegExp(`^sends? promise \\S+ to .*instead of promise \\S+ \\(${voteText(reply.hidden)}\\)`) }
    : null;
}

/** Says who keeps a ballot from a majority for ever; `null` if it can still get one. */
function barsOf(model: PaperTrace, slot: number, ballot: number): string | null {
  const { acceptors, mutant } = model.setup;
  const proposal = model.at(ballot % 100, slot).proposals.get(ballot);
  const promiseOf = (node: number): number => model.at(node, slot).promised;
  const mayBeHeard = (node: number): boolean =>
    proposal.promises.has(node) ||
    model.inFlight.some(
      (one) => one.kind === 'promise' && one.from === node && one.slot === slot && one.ballot === ballot,
    );
  const barred = [
    proposal?.value === null ? acceptors.filter((node) => promiseOf(node) >= ballot && !mayBeHeard(node)) : [],
    acceptors.filter((node) => promiseOf(node) > ballot && !model.voters(slot, ballot).includes(node)),
  ].find(({ length }) => acceptors.length - length < model.majority);
  if (barred === undefined || mutant !== undefined) return null;
  const clauses = [...new Set(barred.map((node) => promiseOf(node) > ballot))].map((isHigher) => {
    const nodes = barred.filter((node) => promiseOf(node) > ballot === isHigher);
    const names = nodes.length > 4 ? `${nodes.length} nodes` : listed(nodes.map((node) => `n${node}`));
    if (isHigher) return `${names} ${nodes.length > 1 ? 'have' : 'has'} promised a higher ballot`;
    return nodes.length > 1 ? `the promises of ${names} are lost` : `the promise of ${names} is lost`;
  });
  return clauses.join(', and ');
}

function proposerText(proposal, majority: number): string {
  const votes = reportedTo(proposal);
  if (proposal.value !== null) return 'has sent its accept';
  if (proposal.promises.size < majority) return `has ${share(proposal.promises.size, majority, 'promise')}`;
  if (votes.length === 0) return `hears of no vote, and may send ${proposal.wanted ?? 'any value'}`;
  return `hears of ${listed([...new Set(votes.map(voteText))])}, and must send ${votes.at(-1).value}`;
}

function pastText(reply: Reply, { setup }: PaperTrace): string {
  const { did, ballot, before } = reply;
  if (did === 'ignore') return 'ignored it';
  if (did === 'accepted') return `accepted ${voteText(reply)}`;
  if (did === 'nack')
    return `refused ${requestText(reply)}${setup.nacks ? `, having promised ${ballotText(before.promised)}` : ''}`;
  return `promised ${ballotText(ballot)}${before ? `, reporting ${before.vote ? voteText(before.vote) : 'no vote'}` : ''}`;
}
