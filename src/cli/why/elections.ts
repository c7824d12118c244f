import { readEvents } from '#engine/cluster/events/event-log.ts';
import { applyEvent, applyView, createWorld } from '#engine/cluster/world/world.ts';
import { clockText } from '#util/format.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { replayTo } from '#simulator/replay.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { campaignsOf } from '#view/model/why/campaigns.ts';
import { whyElection } from '#view/model/why/election.ts';
import type { WhyContext } from '#view/model/why/waiting.ts';
import { Trace } from '#picture/diagram/trace.ts';
import { faceOf } from '#protocols/kits.ts';
import type { OpenedRun } from '#scenario/run-file.ts';
import { UsageError } from '#headless/options/values.ts';
import type { WhyOptions } from './options.ts';
import { FIRST_LOG_MARK } from '#explore/search/replay-path.ts';

/** Returns the text to print. @param at virtual time, µs. @throws UsageError if the protocol holds no elections. */
export function electionsReport(opened: OpenedRun, at: number, { slot, json }: WhyOptions): string {
  const known = knownAt(opened, at);
  const { protocol, world, trace } = known;
  if (faceOf(protocol).elections === undefined)
    throw new UsageError(`--elections: ${protocol.title} holds no elections; ask about --slot N alone`);
  const campaigns = campaignsOf(known, slot ?? slotInFocus(world, null));
  const elections = campaigns.map((campaign) => {
    const { summary, reasons } = whyElection(known, campaign, campaigns);
    const { stage, rank, slot: own } = campaign.candidacy;
    return {
      at: campaign.start.at,
      candidate: rank.node,
      round: rank.round,
      stage,
      slot: own || null,
      outcome: campaign.outcome,
      summary: summary.text,
      reasons: reasons.map(({ text, claims }) => ({ text, claims })),
    };
  });
  const from = trace.hasDropped ? trace.flights[0]!.sentAt : 0;
  if (json) return JSON.stringify({ type: 'elections', protocol: protocol.name, from, at, elections });
  const blocks = elections.map((one) =>
    [`${clockText(one.at)}  ${one.summary}`, ...one.reasons.map(({ text }) => `  ${text}`)].join('\n'),
  );
  if (blocks.length === 0) blocks.push(`No server asked for support between ${clockText(from)} and ${clockText(at)}.`);
  if (from > 0) blocks.push(`For elections before ${clockText(from)}, give an earlier --at.`);
  return blocks.join('\n\n');
}

function knownAt({ run: { header, journal }, end }: OpenedRun, at: number): WhyContext {
  const cluster = new InlineCluster(header);
  const { log, protocol } = cluster.scheduler;
  const world = createWorld(header);
  const trace = new Trace(protocol, faceOf(protocol));
  let mark = FIRST_LOG_MARK;
  const fold = (): void => {
    for (const event of readEvents(log.since(mark)!)) {
      trace.take(event, null);
      applyEvent(world, event);
    }
    mark = log.mark();
  };
  const steps = replayTo(
    cluster,
    journal.filter((entry) => entry.at <= at),
    at < end.at ? null : end,
  );
  while (steps.next().done !== true) fold();
  if (at < end.at) while (cluster.window(at + 1)) fold();
  fold();
  cluster.refreshViews();
  for (const [node, view] of cluster.views) applyView(world, node, view);
  return { trace, world, protocol };
}
