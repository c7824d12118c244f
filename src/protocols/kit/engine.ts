/**
 * Engine versions. A saved run must always replay to the same digest, so any change to the bytes of events applies only
 * to runs of a newer engine. docs/extending.md#compatibility says how to change an event, a setting, a fault or a
 * sentence.
 */

/** The engine version of new runs. `npm run next-engine` raises it. */
export const ENGINE_VERSION = 12;

/** The latest released engine version. Events can change only in a later one, which is called open. */
export const ENGINE_PINNED = 12;

/** The oldest engine version whose runs must replay exactly. Later settings and faults are absent from its runs. */
export const ENGINE_FIRST_KEPT = 3;

/**
 * From this engine version on, a value counts as chosen once a quorum has saved its votes. Earlier versions relied on
 * reports of learners, and counted a vote when it was sent.
 */
export const ENGINE_VOTES = 4;

/**
 * From this engine version on, a lone surrogate in a request becomes U+FFFD at once, as it does in packets. In earlier
 * versions, a proposer's value could differ from the value in its packets.
 */
export const ENGINE_WHOLE_CHARACTERS = 4;

/** From this engine version on, stored sentences have their second wording. `ofEngine3` keeps the first. */
export const ENGINE_REWORDED = 4;

/** From this engine version on, a reply has an outcome and data. */
export const ENGINE_REPLY_OUTCOMES = 4;

/** From this engine version on, only the messages that a check reads are decoded, and can be reported as unreadable. */
export const ENGINE_DECODES_ON_DEMAND = 4;

/** From this engine version on, a script compares values with `looksSame`, and knows the initial members. */
export const ENGINE_LOOKS_SAME = 4;

/** The first engine whose shards record their engine. Earlier engines only had fuzz shards. */
export const ENGINE_FIRST_NAMED = 4;

/** The last engine whose fuzz shards omit the engine number. */
export const ENGINE_LAST_UNNAMED = 5;

/** The last engine that defaulted to the `deep` fuzz plan, and had no `full` plan. */
export const ENGINE_DEEP_DEFAULT = 5;

/** The last engine with which `synod fuzz --seed` defaulted to the `basic` plan. */
export const ENGINE_SEED_CHOOSES_PLAN = 11;

/** The first engine with challenges. */
export const ENGINE_CHALLENGES = 5;

/**
 * The engine that corrected rules and checks of the replicated logs: leases, timers, joining, and lost disks. Each
 * protocol keeps its earlier rules in machine/legacy.ts.
 */
export const ENGINE_LOG_RULES = 5;

/**
 * From this engine version on, a restart does not increase the start count (incarnation) of a node that crashed before
 * its first step. In earlier versions, the replicated logs mistook such a node's empty disk for a lost one.
 */
export const ENGINE_LATE_FIRST_START = 6;

/** From this engine version on, an attempt at a challenge fails as soon as its goal is out of reach. */
export const ENGINE_OUT_OF_REACH = 6;

/** From this engine version on, `configure` keeps the rest of a nested group. Earlier versions reset it. */
export const ENGINE_NESTED_CONFIGURE = 6;

/** From this engine version on, a removed server cannot depose a leader by rejecting the leader's messages. */
export const ENGINE_IGNORES_REMOVED = 6;

/** From this engine version on, a program's reports are checked for more than Agreement. */
export const ENGINE_REPORT_CHECKS = 6;

/**
 * From this engine version on, a header records its presets, sweeps refit and pass on timers, and needless elections
 * are counted.
 */
export const ENGINE_PRESETS = 6;

/** From this engine version on, a program's report can name its snapshot and have gaps in its log. */
export const ENGINE_REPORTED_SNAPSHOTS = 7;

/** From this engine version on, a Go lab gets the engine in `init`, and then follows the course’s rules and delays. */
export const ENGINE_LAB_RULES = 7;

/** The oldest engine version whose `like` is the one that the table of measured cases describes. */
export const ENGINE_MEASURED = 7;

/** From this engine version on, the servers of a run with `like` have the real system's connections. */
export const ENGINE_PEER_CONNECTIONS = 7;

/** From this engine version on, a stalled disk counts towards failovers and the time without a leader. */
export const ENGINE_STALLED_DISKS = 7;

/**
 * From this engine version on, a step reports every violation. Earlier versions kept only the first of each
 * checker, and took some votes for promises.
 */
export const ENGINE_ALL_VIOLATIONS = 8;

/** From this engine version on, a script reads its conditions as expectations do (script/conditions.ts). */
export const ENGINE_EXACT_CONDITIONS = 8;

/** From this engine version on, notes say why a voter ignores a message, and in which round a value is adopted. */
export const ENGINE_IGNORED_NOTES = 8;

/**
 * From this engine version on, an impossible step is stored as a code, and By hand follows corrected rules: the reply
 * that returns is the step's own, TCP resends at once, and a node reports on every slot that a step touches.
 */
export const ENGINE_STEP_RULES = 9;

/** From this engine version on, violations no longer have the texts that `upToEngine8` keeps. */
export const ENGINE_REWORDED_VIOLATIONS = 9;

/** The measures of a protocol that can abort include their number of aborts even if it is 0. */
export const ENGINE_COUNTED_ABORTS = 9;

/** From this engine version on, a faulty follower that keeps another history does not count for its leader's. */
export const ENGINE_LEADERS_HISTORY = 9;

/** From this engine version on, steps know that a one-way cut stalls TCP both ways, and the fuzzer’s steps cut links. */
export const ENGINE_LINK_STEPS = 10;

/** From this engine version on, a program's reports are checked for a term that falls. */
export const ENGINE_REPORTED_TERMS = 10;

/** From this engine version on, a program can label its messages, and say that it decides values. */
export const ENGINE_LABELS = 10;

/** From this engine version on, a step can ask a user's program for an operation, and the reply returns by itself. */
export const ENGINE_PROGRAM_STEPS = 10;

/**
 * From this engine version on, a program can state its quorums and its lowest ballot, a text is a ballot, and what a node
 * does as its own acceptor is inferred.
 */
export const ENGINE_PROGRAM_SHAPES = 11;

/** From this engine version on, a run stores the exception that ended a program's process. */
export const ENGINE_EXCEPTIONS = 11;

/**
 * From this engine version on, a step gets a program to ask the acceptors that it has left out, or to give up a ballot
 * that it keeps repeating.
 */
export const ENGINE_ANY_PROPOSER = 12;

/**
 * From this engine version on, a program may depart from a labelled rule where that is safe, and a learned value names
 * the message that brought it.
 */
export const ENGINE_SAFE_DEPARTURES = 12;

/** From this engine version on, the `full` fuzz plan gives a program contests about the choice among reported votes. */
export const ENGINE_REPORT_CONTESTS = 11;

/**
 * From this engine version on, checks and a script's conditions remember the whole run. Earlier versions forgot old
 * slots, ballots, terms and sessions, and did not judge a step in them.
 */
export const ENGINE_FORGETS_NOTHING = 12;

/**
 * From this engine version on, a proposer's timeout is adaptive by default. It also learns the delay from answers to an
 * overtaken ballot, and backs off again for each rival that it sees meanwhile.
 */
export const ENGINE_PATIENT_RIVALS = 12;

/** From this engine version on, a script's `leader` means a coordinator, or the only proposer, from the start. */
export const ENGINE_FIXED_LEADER = 12;

/** From this engine version on, a step can have a node crash before a save, and a store's test aims at late saves. */
export const ENGINE_LATE_SAVES = 12;

/** From this engine version on, a late copy of a session's earlier request does not take the reply of its current one. */
export const ENGINE_LATE_REQUESTS = 12;

/** From this engine version on, a log's checks tell apart two entries that wrongly share an ID. */
export const ENGINE_SHARED_IDS = 12;

/** From this engine version on, a violation says that a counted vote was missing in that rank. */
export const ENGINE_VOTE_IN_RANK = 12;

/** From this engine version on, a report is invalid if its `snapshot` is no index. */
export const ENGINE_TYPED_SNAPSHOTS = 12;

/** Whether a feature introduced in engine `since` exists in `engine`. A feature without `since` always exists. */
export function isKnownTo(engine: number, { since }: { readonly since?: number }): boolean {
  return since === undefined || since <= engine;
}
