/** The library's public types. They import nothing, so that no type of the engine becomes public by accident. */
/** A path, a story's name, a file's text (with a line break, or as JSON), or the file's fields as an object. */
export type Source = string | object;
/** A command of a scenario file, without `at`, `when`, `after` or `then`. Its fields are validated when it is given. */
export interface Command {
    readonly type: 'propose' | 'request' | 'add' | 'remove' | 'retire' | 'crash' | 'restart' | 'partition' | 'fail-region' | 'cut-off-region' | 'restore-region' | 'network' | 'link' | 'cut' | 'cut-pattern' | 'mend' | 'fault' | 'hold' | 'by-hand' | 'step' | 'packet' | 'fire' | 'client' | 'configure';
    /** With `type: 'step'`, `step` is any line of a trace, such as `partition A | B, C`, `drop all` or `all talk`. */
    readonly [field: string]: unknown;
}
/** An event as `synod run --json` prints it. */
export interface RunEvent {
    readonly type: string;
    /** Counts from 0. */
    readonly seq: number;
    /** Virtual time, µs. */
    readonly at: number;
    readonly text: string;
    /** The text with the scenario's `names`, if it has any. */
    readonly namedText?: string;
    readonly [field: string]: unknown;
}
/** The verdict behind an exit code. */
interface Conclusion {
    readonly state: 'passed' | 'failed' | 'incomplete' | 'interrupted';
    /** The gravest kind of failure; null unless the state is `failed`. */
    readonly failure: 'violation' | 'program' | 'diverged' | 'broken' | null;
    /** What was not judged, or had nothing to judge. */
    readonly missing: readonly string[];
    /** The same, where an option has accepted it. */
    readonly accepted: readonly string[];
    /** The last line that the command prints. */
    readonly text: string;
}
interface Strictness {
    /** Gives exit code 7 instead of 0 if there is any warning. */
    readonly strict?: boolean;
}
export interface ClusterOptions extends Strictness {
    /** Replaces the scenario's seed. Without either, it is random. */
    readonly seed?: number;
    /** Replaces the network's share of lost packets, such as `10%` or 0.1. */
    readonly loss?: string | number;
    /** Replaces the time that each packet takes, such as `50 ms`. */
    readonly latency?: string;
    /** Replaces the scenario's transport. */
    readonly transport?: 'packets' | 'tcp';
    /** The kinds of event that `onEvent` receives, as `synod help run` names them; by default all. */
    readonly only?: readonly string[];
    readonly onEvent?: (event: RunEvent) => void;
    /** `false` accepts an expectation or a part of the run that was not judged. */
    readonly requireComplete?: boolean;
    /** `false` accepts an expectation or a history that had nothing to judge. */
    readonly requireEvidence?: boolean;
    /** `false` accepts a command of a scenario with expectations that never ran. */
    readonly requireCommands?: boolean;
}
interface Cancellable {
    /** Aborting it stops the work and every process, and rejects with the signal's reason. */
    readonly signal?: AbortSignal;
}
interface ProgramOptions extends Cancellable {
    /** The folder that the program's command refers to; by default the current one. */
    readonly cwd?: string;
    /** The name of the program's first server. */
    readonly firstName?: 'n0' | 'n1';
}
/** These describe the cluster of a run without a scenario. A scenario has fields of the same names instead. */
interface WithoutScenario {
    readonly protocol?: string;
    /** A real system to imitate, such as `etcd`. */
    readonly like?: string;
    readonly nodes?: number;
    /** `all`, `separate`, or how many nodes have each role, such as `{ proposers: 3, learners: 2 }`. */
    readonly roles?: string | {
        readonly [role: string]: number;
    };
    readonly clients?: number;
    /** A deliberate bug, as `synod fuzz --list-mutants` names it. */
    readonly mutant?: string;
}
export interface SaveOptions {
    /** Replaces an output file even if Synod did not write it, or it was edited since. */
    readonly overwrite?: boolean;
}
export interface RunOptions extends SaveOptions, ClusterOptions, ProgramOptions, WithoutScenario {
    /** Replaces the scenario's end: a time with its unit, such as `30 s`. */
    readonly until?: string;
    /** A file to save the run in. */
    readonly out?: string;
    /** The shell command that starts a server. The scenario's own `program` is never started. */
    readonly program?: string;
    /** The folder of a Go lab, in place of `program`. */
    readonly goLab?: string;
    /** A folder to save each server's standard error in. */
    readonly stderr?: string;
    /** The speed of virtual time, from 1/64 to 64; by default `max`, and 1 for a program on the wall clock. */
    readonly speed?: number | string;
    /** A thread and a disk per node, or all in memory, which is the default. Both give the same events. */
    readonly host?: 'threads' | 'inline';
    /** `false` accepts a program that stops serving. */
    readonly requireService?: boolean;
    /** `false` accepts a program that decides values without the labels that its rules need. */
    readonly requireLabels?: boolean;
    /** Gives exit code 7 unless a write succeeds after the last fault. */
    readonly requireRecovery?: boolean;
}
interface SeedsOptions extends Cancellable, Pick<ClusterOptions, 'transport' | 'requireComplete' | 'requireEvidence' | 'requireCommands'> {
    /** The first seed; by default 1. */
    readonly seed?: number;
    /** Replaces the end of each run: a time with its unit, such as `30 s`. */
    readonly until?: string;
    /** By default one per core. The result does not depend on it. */
    readonly threads?: number;
}
export interface RepeatOptions extends SeedsOptions, WithoutScenario, Pick<ClusterOptions, 'loss' | 'latency' | 'strict'> {
    /** The number of runs. */
    readonly seeds: number;
}
export interface SweepOptions extends SeedsOptions {
    /** The values of one or two settings, such as `{ loss: ['0%', '10%'] }`; by default the file's `sweep`. */
    readonly vary?: {
        readonly [setting: string]: readonly (string | number | boolean)[];
    };
    /** Runs per point; by default as in the file, or 30. */
    readonly seeds?: number;
    /** The only measure under `columns`, such as `longest-wait`, and a second one. */
    readonly measure?: string;
    readonly beside?: string;
    /** The row that `columns` is about, from 1. Without a period it is the whole run. */
    readonly period?: number;
    readonly island?: number;
    /** Protocols or real systems to run in place of the file's clusters. */
    readonly protocols?: readonly string[];
    readonly like?: readonly string[];
}
export interface HistoryOptions extends SaveOptions, Cancellable, Strictness {
    /** By default that of the history. */
    readonly model?: 'register' | 'transactions' | 'database';
    /** The value of every key at the start. */
    readonly initial?: string;
    /** Gives up after this real time; by default 60. */
    readonly seconds?: number;
    /** Gives up at this many megabytes; by default 1000. */
    readonly memory?: number;
    /** Gives up after this many states. */
    readonly states?: number;
    /** With `false`, a history also passes if no operation succeeded, or a part was not judged. */
    readonly requireComplete?: boolean;
    /** Selects a cluster of a saved comparison file, by its title. */
    readonly cluster?: string;
    /** Selects a branch of a saved run; by default all are checked. */
    readonly branch?: string;
    /** A file to save a picture of the history in. */
    readonly svg?: string;
}
export interface TestOptions extends ProgramOptions, Strictness {
    /** Real time for the whole test; by default 60, and no limit with `runs`. */
    readonly seconds?: number;
    /** The number of rounds, for the same verdict on any machine. A wall-clock program gets the same faults. */
    readonly runs?: number;
    readonly nodes?: number;
    /** For a program that proposes by itself: committing a value then counts as serving. */
    readonly clients?: 0;
    /** The seed of the faults; by default 1. */
    readonly seed?: number;
    /** Further faults, as `synod help test` names them. */
    readonly with?: readonly string[];
    /** Faults that the program is spared. */
    readonly without?: readonly string[];
    /** `tcp` keeps each link in order, and resends lost packets. */
    readonly transport?: 'packets' | 'tcp';
    readonly threads?: number;
    /** The folder to save a finding in; by default a temporary one. */
    readonly out?: string;
    /** `false` accepts a program that decides values without the labels that its rules need. */
    readonly requireLabels?: boolean;
    /** `false` accepts rounds that reached no verdict, or classic traces that could not be played. */
    readonly requireComplete?: boolean;
}
interface Span {
    readonly from: number;
    readonly us: number;
    /** The span has not ended, so `us` is a lower bound. */
    readonly open: boolean;
}
/** What happened on one island in one period. `asked` is the sum of `answered`, `waiting` and `failed`. */
interface IslandResult {
    /** Its servers, of which `down` are not running. */
    readonly nodes: readonly number[];
    readonly down: readonly number[];
    readonly clients: readonly number[];
    readonly quorum: boolean;
    readonly asked: number;
    readonly answered: number;
    /** The answers that another value was chosen. */
    readonly lost: number;
    readonly waiting: number;
    /** Refused, aborted, given up, or lost in a crash. */
    readonly failed: number;
    /** Of writes and proposals, counting those that still wait. `open` marks a lower bound. */
    readonly latency: {
        readonly median: Omit<Span, 'from'>;
        readonly worst: Omit<Span, 'from'>;
    } | null;
    /** Ballots or campaigns begun, elections won, and aborts; each is `null` where the protocol has none. */
    readonly ballots: number | null;
    readonly won: number | null;
    readonly aborts: number | null;
    readonly decisions: number;
    /** What became of the requests that were waiting when the period began. */
    readonly earlier: {
        readonly answered: number;
        readonly lost: number;
        readonly failed: number;
        readonly waiting: number;
        readonly longest: number | null;
    };
    /** The servers that had missed decisions: how many they learned, within which time, and how many are left. */
    readonly catchUps: readonly {
        readonly node: number;
        readonly learned: number;
        readonly left: number;
        readonly us: number;
    }[];
    /** The other servers that lag at the end, as behind a bridge or a slow link, and how many decisions they lack. */
    readonly behind: readonly {
        readonly node: number;
        readonly count: number;
    }[];
    /** The servers that gave up entries of their logs for those of another leader, and how many. */
    readonly discarded: readonly {
        readonly node: number;
        readonly count: number;
    }[];
    /** The participants of a transaction that have said yes and are blocked at the end. */
    readonly blocked: readonly number[];
    /** The most time that one request, of any period and kind, spent waiting within this one; `null` without a request. */
    readonly longestWait: number | null;
    /**
     * The largest of `waited`, if the wait was a stall or mostly no work; otherwise why the island cannot decide. Its
     * `kind`, such as `no-quorum` or `timeout`, decides which figures it has. docs/formats.md#causes lists them.
     */
    readonly cause: {
        readonly kind: string;
        readonly nodes: readonly number[];
        readonly [figure: string]: unknown;
    } | null;
    /** Until the last server had what it had missed; `null` if none caught up. `open` if one still lacks decisions. */
    readonly catchUp: Omit<Span, 'from'> | null;
    /** The longest time from its yes for which a participant was blocked; `null` in protocols without transactions. */
    readonly blockedFor: number | null;
    /** The parts of `longestWait` by kind, in µs, the largest first. They sum to it. */
    readonly waited: {
        readonly [kind: string]: number;
    };
    /** The row's cells, as repeats rank them. Unlike the fields above, they count the requests of earlier periods too. */
    readonly figures: Readonly<Record<Figure, number | null>> & {
        /** The figures that are only lower bounds. */
        readonly bounds: readonly Figure[];
        /** Whether it had requests, and answered none. */
        readonly unanswered: boolean;
        /** How far the whole run's `latency` could fall in a longer run, if at all. */
        readonly leastLatency?: number;
    };
}
interface AnswerCounts {
    readonly invoked: number;
    readonly answered: number;
    /** The answered operations that wrote or found a value. */
    readonly succeeded: number;
    /** Refused with an error, and without effect. */
    readonly failed: number;
    readonly unknown: number;
    /** `answered / invoked`. */
    readonly share: number;
}
/** The summary of `synod run --json`. Times are virtual µs. Servers are numbered from 1, and clients from 16. */
export interface RunResult {
    readonly type: 'summary';
    /** That of `synod run`. */
    readonly exitCode: number;
    readonly conclusion: Conclusion;
    readonly seed: number;
    readonly at: number;
    readonly events: number;
    /** Equal runs have equal digests. */
    readonly digest: string;
    /** Where `out` saved the run. */
    readonly file?: string;
    /** The first violation of a live check. */
    readonly violation: {
        readonly check: string;
        readonly text: string;
        readonly at: number;
        readonly seq: number;
        /** The number of its step, if it happened By hand. */
        readonly step?: number;
        /** 0 if it is about no slot. */
        readonly slot: number;
        /** The `seq` of the events that show it. */
        readonly events: readonly number[];
    } | null;
    readonly violationCount: number;
    /** Only if the scenario or its mutant leaves checks out. */
    readonly checksNotRun?: readonly string[];
    /** Known false alarms of the run's engine. */
    readonly corrections?: readonly string[];
    readonly expectations: readonly {
        readonly text: string;
        readonly state: 'open' | 'met' | 'broken' | 'not-evaluated';
        readonly why: string;
        /** What there was to judge, and for how long, if it is met by something that did not happen. */
        readonly restsOn?: string;
        /** Why the verdict says less than it seems to. `warnings` has it too. */
        readonly warning?: string;
    }[];
    /** What followed the trace: commands at 0 s, and waiting messages. These are no warnings. */
    readonly traceNotes?: readonly string[];
    /** Only if the run had steps: those of `trace`, or `step` commands. */
    readonly steps?: readonly {
        readonly number: number;
        readonly text: string;
        /** For an impossible step, the rule that it breaks. */
        readonly outcome: string;
        readonly impossible: boolean;
        /** Each voter's disk after the step. */
        readonly acceptors: readonly {
            readonly node: number;
            readonly name: string;
            readonly up: boolean;
            readonly promised: string | null;
            readonly accepted: {
                readonly ballot: string;
                readonly value: string;
            } | null;
        }[];
        /** In a replicated log: each server after the step. One that is down shows its disk. */
        readonly servers?: readonly {
            readonly node: number;
            readonly name: string;
            /** A server that is looking for a leader is a `candidate`. */
            readonly role: 'leader' | 'candidate' | 'pre-candidate' | 'follower' | 'down' | 'removed' | 'joining' | 'rebuilding' | 'non-voting';
            /** Its term or epoch, or the round of its promise; 0 for none. */
            readonly round: number;
            /** The same as printed: `4`, or `4.1` with its proposer. */
            readonly rank: string | null;
            /** The last slot that it has applied. */
            readonly commit: number;
            /** The last slot in its snapshot, or 0. */
            readonly snapshot: number;
            /** Its latest entries, at most about 128, ascending. A gap has none. */
            readonly log: readonly {
                readonly slot: number;
                readonly round: number;
                readonly rank: string;
                /** If entries are numbered within a round, as by a zxid: that number. */
                readonly counter?: number;
                /** As in `chosen`: `c1.1500#1 put x = 1`. */
                readonly value: string;
                /** As in the table: `put x = 1`. */
                readonly text: string;
                /** Whether this server knows it to be committed. */
                readonly committed: boolean;
                /** False if the server has learned the value without voting for it. */
                readonly saved: boolean;
            }[];
        }[];
        /** In a replicated log: how servers answered a candidate during the step. */
        readonly votes?: readonly {
            readonly candidate: number;
            readonly voter: number;
            readonly round: number;
            readonly rank: string | null;
            readonly preVote: boolean;
            /** The rule by which the voter refused; `null` if it agreed. */
            readonly refusal: string | null;
        }[];
    }[];
    /** Whether anything was proposed or requested. */
    readonly proposed: boolean;
    /** The latest chosen values; `chosenCount` counts all. */
    readonly chosen: readonly {
        readonly slot: number;
        readonly value: string;
        /** The deciding round and its proposer, such as `3.1`. */
        readonly ballot: string | null;
        readonly quorum: readonly number[];
        readonly acceptedBy?: readonly number[];
        /** The running nodes that know it. */
        readonly knownTo: readonly number[];
        /** A second value in the same slot. */
        readonly conflict: {
            readonly value: string;
            readonly nodes: readonly number[];
        } | null;
    }[];
    readonly chosenCount: number;
    readonly packets: {
        readonly sent: number;
        readonly delivered: number;
        readonly duplicated: number;
        /** Only over TCP. */
        readonly resent?: number;
        /** By cause, such as `loss`, `cut` or `dead`. */
        readonly lost: {
            readonly [cause: string]: number;
        };
        /** Those sent, by the index of the protocol's message; null for none. */
        readonly byKind: readonly (number | null)[];
        /** The clients' operations. */
        readonly invoked: number;
        readonly returned: number;
    };
    /** For a built-in protocol with clients. */
    readonly linearizability?: 'linearizable' | 'violation' | 'unknown' | 'none';
    /** What the imitated system promises, if that was checked in place of linearizability. */
    readonly guarantee?: string;
    /** With `guarantee`: whether the history was shown to keep it. That decides the exit code. */
    readonly guaranteeKept?: boolean;
    readonly service: {
        readonly answered: number;
        /** Those that wait or have failed, apart from aborts. */
        readonly unfinished: number;
        /** Those of the unfinished that still wait. */
        readonly waiting: number;
        /** Aborted transactions, which are not among the answered; absent if there are none. */
        readonly aborted?: number;
        /** Answered, but only after being sent again. */
        readonly timedOut: number;
        /** Of writes and proposals. An unanswered one counts as longer than it waited (Kaplan–Meier). */
        readonly latency: {
            /** The answered ones. */
            readonly samples: number;
            readonly median: number;
            readonly p99: number | null;
            readonly max: number;
            /** The figures that are only lower bounds; absent if all are exact. */
            readonly bounds?: readonly ('median' | 'p99' | 'max')[];
        } | null;
        readonly firstAnswer: number | null;
        /** The longest time without service. */
        readonly outage: Span | null;
        /** When start-up ended, if `outage` leaves out a wait before that. */
        readonly startUpEnd?: number;
        /** The longest time from the loss of a leader to the next one. */
        readonly failover: Span | null;
        /** The servers that still wait to become members, and to be removed; absent if none does. */
        readonly memberChanges?: {
            readonly joining: readonly number[];
            readonly leaving: readonly number[];
        };
    };
    /** What a value costs; `null` for a program, and after a known difference of an imitated system. */
    readonly cost: {
        /** The clients' values that were chosen, and the transactions that were aborted. */
        readonly decisions: number;
        /** The messages for values, per decision; `null` without a decision. */
        readonly messages: number | null;
        /** The same, by the name of the kind. */
        readonly byKind: {
            readonly [kind: string]: number;
        };
        /** The median over the values; `null` until a server knows an outcome. */
        readonly roundTrips: number | null;
        /** All messages of the run, by purpose and kind, without those that a node sends to itself. */
        readonly sent: {
            readonly [purpose in 'value' | 'undecided' | 'announcement' | 'leadership' | 'idle' | 'clients']: {
                readonly [kind: string]: number;
            };
        };
    } | null;
    /** A period for the start, and for each act: a partition, a crash, a change of a setting. */
    readonly periods: readonly {
        readonly from: number;
        readonly to: number;
        /** The act's first event. */
        readonly seq: number;
        /** The same as `title`. */
        readonly act: string;
        /** Its name in the window, by what moved, such as `n9 cut off`. */
        readonly title: string;
        /** With `like`: what the real system would have done instead. Such a period has no islands. */
        readonly difference?: string;
        readonly islands: readonly IslandResult[];
    }[];
    /** The table's last row. Its `longestWait` is a whole wait, across periods. `null` after a `difference`. */
    readonly wholeRun: Omit<IslandResult, 'nodes' | 'down' | 'clients' | 'quorum' | 'earlier' | 'catchUps' | 'behind' | 'discarded' | 'blocked' | 'cause' | 'waited'> | null;
    /** For a given state: whether a run can reach it. */
    readonly given?: {
        readonly verdict: 'reachable' | 'unreachable' | 'undecided';
        readonly why: string | null;
        readonly history: readonly string[];
        /** The history again, if its lines are steps for a scenario's `trace`. */
        readonly trace?: readonly string[];
    };
    /** With `like`: whether such a run has been compared with the real system. */
    readonly reality?: {
        readonly system: string;
        readonly status: 'measured' | 'unmeasured' | 'differs';
        readonly unmeasured: readonly string[];
        readonly differences: readonly string[];
        /** Those that change the outcome. `service` and `periods` have no figures from the first on. */
        readonly unimitated?: readonly string[];
        /** Set if a fault's length lies between those measured. */
        readonly interpolated?: true;
        /** The measurements that cover the run. */
        readonly cases: readonly {
            readonly name: string;
            readonly version: string;
            readonly figure: string;
            readonly real: number;
            readonly predicted: number;
        }[];
    };
    readonly program?: {
        readonly command: string;
        readonly mode: 'wall-clock' | 'lock-step';
        /** If false, ignore `mode` and `exactness`. */
        readonly started: boolean;
        /** Judges the replies alone; see also `failures`. */
        readonly verdict: 'passed' | 'violation' | 'unanswered' | 'unknown';
        readonly text: string;
        readonly contradiction: string | null;
        readonly explanation: readonly string[];
        readonly operations: AnswerCounts;
        readonly exactness: {
            readonly state: 'recorded' | 'exact';
        } | {
            readonly state: 'differs';
            readonly node: number;
            readonly line: number;
            readonly input: string;
            readonly first: string;
            readonly second: string;
        };
        readonly failures: readonly {
            readonly node: number;
            readonly at: number;
            readonly error: string;
            /** The exception that ended the process, with the innermost line of the user's own files. */
            readonly exception?: {
                readonly error: string;
                readonly place: string;
                readonly source: string;
            } | undefined;
        }[];
        readonly warnings: readonly {
            readonly node: number;
            readonly mistake: string;
            readonly text: string;
        }[];
        /** The checks that the program's reports allowed. */
        readonly checked: readonly string[];
        /** Each server's last lines, if most operations went unanswered. */
        readonly stderr: readonly string[];
    };
    /** The conditional commands that have not run. */
    readonly waiting: readonly {
        readonly command: string;
        readonly condition: string;
        /** False if an earlier one has not run either. */
        readonly armed: boolean;
        readonly why: string;
    }[];
    /** Likely mistakes in the scenario, and whatever was not tested: a command that never ran, a goal not judged. */
    readonly warnings: readonly string[];
}
/** By nearest rank, over the `figures` of the single runs. Times are virtual µs. */
interface Quantiles {
    readonly min: number;
    readonly p25: number;
    readonly median: number;
    readonly p75: number;
    readonly max: number;
}
/** A number of runs, and the seed of the first. */
interface Runs {
    readonly runs: number;
    readonly seed: number | null;
}
/** The columns of *Results*. `latency` is a run's median, and `blocked` and `catchUp` are times. */
type Figure = 'decisions' | 'answered' | 'waiting' | 'failed' | 'latency' | 'longestWait' | 'catchUp' | 'ballots' | 'won' | 'aborts' | 'blocked';
interface Bounds {
    /** The runs that count. The others have no value. */
    readonly of: number;
    /** The quantiles that are only lower bounds, and those of them that fall on a run without an answer. */
    readonly bounds?: readonly (keyof Quantiles)[];
    readonly unknown?: readonly (keyof Quantiles)[];
}
/** A figure is null if no run has a value. */
interface RepeatedRow extends Readonly<Record<Figure, Quantiles | null>> {
    /** The runs that have this row. */
    readonly runs: number;
    /** The most frequent cause, and the number of its runs. */
    readonly cause: {
        readonly kind: string;
        readonly text: string;
        readonly runs: number;
    } | null;
    readonly details: Readonly<Record<Figure, (Bounds & {
        readonly typicalSeed: number;
        readonly worstSeed: number;
    }) | null>>;
}
interface RepeatedRuns {
    readonly protocol: string;
    readonly periods: readonly {
        readonly title: string;
        /** Its median start; null if no run has the period. */
        readonly from: number | null;
        /** The runs in which its act never became possible, and why not in the first. */
        readonly impossible: Runs & {
            readonly reason?: string;
        };
        readonly islands: readonly (RepeatedRow & {
            readonly island: string;
        })[];
    }[];
    readonly wholeRun: RepeatedRow;
    /** The runs that violated a check, broke a `never`, or skipped a command. */
    readonly violated: Runs;
    readonly broken: Runs;
    readonly skipped: Runs;
    /** In how many runs each was met or broken. Only one that `isJudged` can fail the result. */
    readonly expectations: readonly {
        readonly text: string;
        readonly isJudged: boolean;
        readonly met: number;
        readonly broken: number;
    }[];
}
interface SeedsSummary {
    readonly type: 'summary';
    readonly exitCode: number;
    readonly conclusion: Conclusion;
    readonly title: string;
    /** The first seed, and the number of seeds. */
    readonly seed: number;
    readonly seeds: number;
    readonly until: number;
    readonly warnings: readonly string[];
    /** What the model leaves out. */
    readonly model: string;
}
/** The summary of `synod run --seeds --json`. */
export interface RepeatResult extends SeedsSummary, RepeatedRuns {
}
/** The summary of `synod sweep --json`, with the lines before it as `points`. */
export interface SweepResult extends SeedsSummary {
    readonly runs: number;
    readonly points: readonly (RepeatedRuns & {
        readonly title: string;
        /** The varied values: a name, or a number in µs or as a share from 0 to 1. */
        readonly settings: {
            readonly [setting: string]: string | number;
        };
        readonly runs: number;
        /** By measure. It has no quantiles if no run has a value. */
        readonly columns: {
            readonly [measure: string]: Partial<Quantiles> & Bounds;
        };
    })[];
}
/** The summary of `synod check --json`. Operations are given by their index in the history, from 0. */
export interface HistoryResult {
    readonly type: 'summary';
    readonly exitCode: number;
    /** `unknown`: a part was not judged. `none`: the history is empty. `unanswered`: no operation succeeded. */
    readonly verdict: 'linearizable' | 'violation' | 'unknown' | 'none' | 'unanswered';
    /** What a run's imitated system promises, if that was checked in place of linearizability. */
    readonly guarantee?: string;
    /** With `guarantee`: whether the history was shown to keep it. That decides the exit code. */
    readonly guaranteeKept?: boolean;
    readonly model: 'register' | 'transactions' | 'database';
    readonly operations: number;
    readonly answered: AnswerCounts;
    /** The branch that has the violation, unless it is the open one. */
    readonly branch?: string;
    /** The first wrong reply of a program, and what led to it. */
    readonly explanation?: readonly string[];
    /** How many states the search visited. */
    readonly states: number;
    /** An order that explains every reply. */
    readonly order: readonly number[] | null;
    readonly violation: {
        readonly property: string;
        readonly text: string;
        /** What the operations in `calls` touch, such as `key x`. */
        readonly objects: readonly string[];
        readonly calls: readonly number[];
        /** One entry: the operation with the first wrong reply, a valid order before it, and the answer that it would get. */
        readonly longest: readonly {
            readonly order: readonly number[];
            readonly blocked: number;
            readonly answer: {
                readonly type: string;
                readonly [field: string]: unknown;
            };
            /** A limit was reached before the first wrong reply was found, so `blocked` may be right. */
            readonly isGuess?: true;
        }[];
        /** The few operations that this reply contradicts; empty if it is wrong by itself. */
        readonly clash?: readonly number[];
    } | null;
    readonly limit?: {
        readonly reached: 'states' | 'memory' | 'time';
        /** The flag that raises it. */
        readonly option: string;
        readonly seconds: number;
        readonly megabytes: number;
    };
    /** Advice on operations without a result, and on initial values. */
    readonly warnings: readonly string[];
    readonly conclusion: Conclusion;
}
/** The report of `synod test --json`. */
export interface TestResult {
    readonly exitCode: number;
    readonly verdict: 'passed' | 'violation' | 'no-service' | 'program-failed' | 'not-deterministic' | 'incomplete';
    readonly conclusion: Conclusion;
    readonly text: string;
    readonly stages: readonly {
        readonly name: string;
        readonly state: 'waiting' | 'running' | 'passed' | 'failed' | 'undecided' | 'skipped' | 'not run';
        /** The rounds in which the stage's faults struck, every check passed and service returned. */
        readonly rounds: number;
        readonly operations: {
            readonly invoked: number;
            readonly answered: number;
        };
        readonly text: string;
    }[];
    /** The classic traces of a program that decides values, up to the first that failed. */
    readonly traces?: readonly {
        readonly name: string;
        readonly state: 'passed' | 'failed' | 'not played' | 'skipped';
    }[];
    /** The parts of a Go lab. */
    readonly parts?: readonly {
        readonly name: string;
        readonly state: 'passed' | 'failed' | 'undecided' | 'not tested';
    }[];
    /** How far the rounds got; absent if the program did not start. */
    readonly reached?: {
        readonly longestLog: number;
        readonly snapshots: number;
        readonly leaderChanges: number;
    };
    /** `file` and `scenario` are the paths of the saved run, and of a scenario that repeats its faults. */
    readonly finding: {
        readonly check: string;
        readonly text: string;
        /** Virtual time, µs. */
        readonly at: number;
        readonly file: string | null;
        readonly scenario: string | null;
        /** The command lines that open `file` in the window, and that run `scenario`. */
        readonly watch: string | null;
        readonly repeat: string | null;
    } | null;
    /** What the test did not cover. */
    readonly unchecked: readonly string[];
    readonly warnings: readonly string[];
}
/** A cluster in the calling thread. Its time moves only when asked, and it needs no closing. */
export interface Cluster {
    /** Virtual time, µs. */
    readonly now: number;
    /** The server that `leader` means in a command, such as `n1`. */
    readonly leader: string | null;
    /** Runs one step of a node or of the network. Returns false if nothing is left to happen. */
    step(): boolean;
    /** Runs for a time with its unit, such as `500 ms`. */
    advance(time: string): void;
    /** Runs until a scenario condition next comes true, such as `a node leads`. Returns false if `within` passes first. */
    advanceUntil(condition: string, within: string): boolean;
    /** @throws SynodError if the command is invalid or impossible now; the run is then unchanged */
    command(command: Command): void;
    /** Returns the state of a server or client, such as `n1`. Its shape depends on the protocol and the version. */
    inspect(node: string): {
        readonly up: boolean;
        readonly memory: unknown;
        readonly disk: unknown;
    };
    /** Judges the run so far. */
    result(): RunResult;
    /** Saves the run so far, for `synod app` or `synod replay`. */
    save(path: string, options?: SaveOptions): Promise<void>;
}
export {};
