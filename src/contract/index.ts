/** The engine's public API for the window, main and the CLI. The renderer imports nothing else of src. */
export * from './contract.ts';
export * from './checks.ts';
export { isLinkOpen } from '../engine/cluster/world/reach.ts';
export { scoreText, type ChallengeStatus } from '../teaching/challenge/verdict.ts';
export { moveTexts, whyForbidden, type ChallengeMove } from '../engine/cluster/commands/moves.ts';
export * from '../engine/cluster/events/frames.ts';
export * from '../engine/cluster/timeline.ts';
export { isMember, membershipWith, type Membership } from '../engine/cluster/members/membership.ts';
export type { RunNote } from '../engine/cluster/run-file/notes.ts';
export type { StagePlaces } from '../engine/cluster/run-file/stage.ts';
export { exportFormats, type ExportFormat } from './exports.ts';
export type { RunSize } from '../explore/job.ts';
export { EXPLORE_NODES_MAX } from '../explore/job.ts';
export { disasterOf, explorable, explorableHere, fuzzable, searchedChecks, searchOf } from '../protocols/proofs.ts';
export * from './compare.ts';
export { leaderOf } from '../engine/cluster/world/leader.ts';
export * from '../util/format.ts';
export * from './futures.ts';
export * from './lab.ts';
export * from './learn.ts';
export type { KnownProgram } from './programs.ts';
export { NEED_A_STEP } from '../engine/cluster/commands/commands.ts';
export type { WaitCause } from '../engine/network/tcp/events.ts';
export * from './log.ts';
export { packetLabel } from '../kit/protocol.ts';
export { programClients } from '../engine/cluster/program.ts';
export { PROGRAM, programOf } from '../protocols/program/config.ts';
export { checkedIn } from '../protocols/program/report.ts';
export { uncheckedReports } from '../protocols/program/checks/unchecked.ts';
export { whyUnavailable, whyUnchecked, type Feature } from '../protocols/program/availability.ts';
export { companionsOf } from '../protocols/program/names.ts';
export { programVerdict } from '../check/linearizability/answered.ts';
export * from '../kit/face/listing.ts';
export { formatRank, compareRanks, sameRank, type Rank } from '../kit/votes/rank.ts';
export {
  checkQuorum,
  describePhase,
  describeQuorums,
  describeSet,
  disjointPair,
  failuresSurvived,
  hasQuorums,
  isQuorum,
  isSafe,
  isSatisfiable,
  majorityOf,
  minimalQuorums,
  missingFor,
  quorumsIn,
  SETS_MAX,
  smallestQuorum,
  WEIGHT_MAX,
  type DisjointPair,
  type Phase,
  type QuorumSystem,
} from '../kit/votes/quorum.ts';
export { countBelow, countUpTo, partitionPoint } from '../util/bisect.ts';
export { Reader, Writer } from '../util/codec.ts';
export {
  actorNamed,
  CLIENT_FIRST,
  CLIENTS_MAX,
  gossipIn,
  isClient,
  nameOf,
  NODES_MAX,
  NODES_MIN,
  ProtocolError,
  TEXT_LENGTH_MAX,
} from '../kit/protocol.ts';
export {
  describeOperation,
  describeResult,
  type ObservedOperation,
  type ObservedResult,
  isUserSession,
  KEY_LENGTH_MAX,
  readModes,
  VALUE_LENGTH_MAX,
  type Operation,
  type OperationResult,
  type ReadMode,
} from '../service/operation.ts';
export type {
  AnyProtocol,
  ClientView,
  DatabaseView,
  Inspection,
  Json,
  MessageKind,
  NodeId,
  ReplicaView,
  SlotView,
  MemberStatus,
  ValueSort,
  NodeView,
} from '../kit/protocol.ts';
export type { Choice, Flag, NumberRange, Setting, SettingGroup } from '../kit/settings.ts';
export type { UserRequest } from '../engine/cluster/world/world-types.ts';
export { concerns } from '../engine/cluster/world/user-request.ts';
export { PLAIN_WRITES, type LoadConfig } from '../service/client/config.ts';
export { correctionOf, faceOf, mutantsOf, protocolNamed, protocols } from '../protocols/kits.ts';
export {
  joined,
  phrase,
  say,
  type Claim,
  type ClaimFields,
  type ReplyState,
  type VoterOutcome,
  type Statement,
} from '../kit/face/claim.ts';
export type { Candidacy, ElectionReader } from '../kit/face/election.ts';
export { ENGINE_LOG_RULES } from '../kit/engine.ts';
export { clientHarms, isHarm, withoutCheckName } from '../kit/proofs/harm.ts';
export { haveStatus, leads, numberText, sharesText, shortList, wantedValue } from '../kit/face/phrases.ts';
export { inRank, learns, rankPhrase, slotWord } from '../kit/face/face.ts';
export { pluralOf } from '../util/plural.ts';
export { commandText, regionText } from './command-text.ts';
export { eventLabel } from './event-label.ts';
export type {
  FaceCluster,
  EntryWords,
  ExplainedSpan,
  Face,
  LabelledValue,
  IslandStatus,
  InspectorLine,
  ShownRank,
  FaceServer,
  ReplyTally,
} from '../kit/face/face.ts';
export type { Mutant } from '../kit/mutants/mutant.ts';
export type { PartialOrder, LinearizabilityVerdict } from '../check/linearizability/check.ts';
export type { CheckedFile } from '../check/linearizability/check-file.ts';
export type { FaultSpan } from '../check/linearizability/faults.ts';
export { historyText } from '../check/linearizability/file.ts';
export { historyBefore, type Call, type ClientHistory } from '../check/linearizability/history.ts';
export type { Linearization } from '../check/linearizability/linearization.ts';
export { drawPicture } from '../check/linearizability/picture/draw.ts';
export {
  barAt,
  layOut,
  placeOrder,
  type Bar,
  type ClientLane,
  type PlacedOrder,
  type HistoryPicture,
} from '../check/linearizability/picture/layout.ts';
export { fitted, textWidth, type Shape } from '../picture/shapes.ts';
export { svgOf } from '../picture/svg.ts';
export { NO_OWNER, ownersOf } from '../picture/owners.ts';
export { graphemesOf, shortened } from '../util/graphemes.ts';
export { hasLetter, isHollow, letterDrop, shapePath } from '../picture/signs.ts';
export * from '../picture/diagram/trace.ts';
export * from '../picture/diagram/causes.ts';
export * as diagramView from '../picture/diagram/view.ts';
export { drawDiagram, flightsIn } from '../picture/diagram/draw.ts';
export type { DiagramDrawing, NumberMarker } from '../picture/diagram/drawn.ts';
export * as pictureView from '../check/linearizability/picture/view.ts';
export { countOf, objectsText, verdictText } from '../check/linearizability/sentences.ts';
export * from '../engine/network/topology.ts';
export * from '../engine/network/regions.ts';
export * from '../engine/network/region-presets.ts';
export * from '../engine/cluster/timer-presets.ts';
export { applyPresets, timingFor, type PresetChoice } from '../engine/cluster/presets.ts';
export { systemNamed, systemOf, systems, type KnownSystem } from '../protocols/systems.ts';
export type { Timing } from '../kit/timing.ts';
export { foundersOf } from '../engine/cluster/deployment.ts';
export {
  completeNetwork,
  defaultNetwork,
  everyFault,
  presets,
  type NetworkSettings,
  type Preset,
} from '../engine/network/settings.ts';
export { cutFaults, faults, linkFaults, nodeFaults } from '../engine/network/faults/registry.ts';
export { lossCauses } from '../engine/network/packet.ts';
export { drawLatency, LATENCY_MAX_US } from '../engine/network/faults/latency.ts';
export type {
  ChoiceField,
  CutFault,
  Fault,
  FaultSettings,
  FaultField,
  FieldValue,
  LinkFault,
  ListField,
  NodeFault,
  FaultNumberField,
} from '../engine/network/faults/fault.ts';
export { chosenValues, isDecided, knownTo, votersFor } from '../engine/cluster/world/credits.ts';
export { hasUnknownDisk } from '../kit/votes/log-votes.ts';
export { acceptedBy, rankVotedBy } from '../engine/cluster/world/votes.ts';
export { createSaves, savedBy } from '../engine/cluster/scheduler/saves.ts';
export * from '../engine/cluster/world/world.ts';
export {
  isStep,
  type CrashPoint,
  type DiskAtStart,
  type EventType,
  type LossCause,
  type RunEvent,
  restartDisks,
  type RestartDisk,
} from '../engine/cluster/events/events.ts';
export { patternText } from '../engine/cluster/script/pattern-text.ts';
export type { ScriptedCommand } from '../engine/cluster/script/scripted.ts';
export { readEvent, readEvents, splitEvents, type PackedEvents } from '../engine/cluster/events/packed-events.ts';
export { STRETCH_EVENTS, type Overview } from '../engine/cluster/events/overview.ts';
export { clientDefaults, type ClientSettings } from '../engine/cluster/client/client-settings.ts';
export type { Command, PacketAction } from '../engine/cluster/commands/commands.ts';
export { actorsOf, clientsOf, type NodeInspection, type RunHeader } from '../engine/cluster/run.ts';
export { effectiveConfig, withEngineDefaults } from '../kit/config/engines.ts';
export {
  uncheckedInJob,
  extraFaults,
  PROGRAM_RUNS,
  programFaults,
  usualFaults,
  type ProgramFault,
} from '../explore/fuzz/program/target.ts';
export { commandLineOf } from './fuzz-command.ts';
export type { JobState, SweepSetup } from './experiments.ts';
export type { ChartKind, SweepValue } from '../scenario/sweep.ts';
export type { SweepReport } from '../experiments/sweep/sweep.ts';
export { AXES_MAX, SEEDS_DEFAULT } from '../experiments/sweep/limits.ts';
export {
  besideText,
  caveatsOf,
  unfinishedText,
  measureOf,
  middleText,
  notesOf,
  positionText,
  sampleText,
  scopeText,
  worstWord,
} from '../experiments/sweep/text.ts';
export { splitValues } from '../experiments/sweep/values.ts';
export { givenKitOf, givenProtocols, givenReach } from '../engine/cluster/given.ts';
export type { Reachability } from '../kit/reachability.ts';
export { BrokenRule, type GivenStart, type GivenState } from '../kit/given.ts';
export { hasAmbiguousComma } from '../util/spelling.ts';
export type { Incident } from '../check/incident/incident.ts';
export type { TestReport } from '../explore/test/report.ts';
export { wallClockFaults } from '../explore/test/stages.ts';
export { coverageText } from '../explore/test/coverage.ts';
export { ABOUT_MAX } from '../engine/cluster/run-file/schema.ts';
