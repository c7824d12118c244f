/**
 * The sentence on each card of the catalogue, by the name of the built-in file. A file's own `about` is a paragraph,
 * and saved runs hold it.
 */
export const summaries: { readonly [name: string]: string } = {
  // Lessons
  'lesson-1': 'Split five servers, and find out which side can still decide.',
  'lesson-2': 'Follow one Paxos decision, message by message.',
  'lesson-3': 'Discover the one rule that makes a decision final.',
  'lesson-4': 'See how rival proposers prevent a decision, although nothing is broken.',
  'lesson-5': 'Find the three things that a server must never forget.',
  'lesson-6': 'Build a replicated database from single decisions.',
  'lesson-7': 'Learn how terms and votes decide who may lead.',
  'lesson-8': 'Build the trickiest case of the Raft paper by hand.',
  'lesson-9': 'Put ZooKeeper’s protocol and Raft through the same trouble.',
  'lesson-10': 'Two-phase commit looks like Paxos, until one server fails.',
  'lesson-11': 'One check keeps all logs alike, whatever a crash leaves behind.',
  'lesson-12': 'See how Multi-Paxos recovers a log, and why no transaction ID is given twice.',
  'lesson-13': 'Add and remove servers without ever having two majorities.',
  'lesson-14': 'Try timeouts that are too long, too short or too equal, and see when a clock decides safety.',

  // Challenges
  'accepted-by-hand': 'Deliver the messages yourself, so that three of five acceptors accept X and yet Y is chosen.',
  'accepted-not-chosen': 'Make three of five acceptors accept X, and still have Y chosen.',
  'elect-the-underdog': 'Make the server with the lowest number and the slowest links the leader.',
  'fewest-cuts': 'Cut as few links as you can, so that nothing is chosen.',
  'find-the-flaw': 'Provoke the one bug in this Paxos, and get two different values chosen.',
  'find-the-raft-flaw': 'Provoke the one bug in this Raft, and get two different entries committed at one index.',
  'leave-in-doubt': 'Have a transaction committed while one running server does not find out.',
  'overwrite-a-majority': 'Get an entry onto three of five servers, and then have it overwritten.',
  'overwrite-by-hand':
    'Elect leaders and copy entries yourself, until an entry on three of five servers is overwritten.',
  'read-the-past': 'Make a read return an old value after a newer write has finished.',

  // Stories of Paxos
  'adopted-value': 'A new proposer finishes what a dead one began.',
  amnesia: 'When a node loses its disk, Paxos is unsafe and two values are chosen.',
  bridge: 'One node that everybody reaches holds a cluster together.',
  'broken-heedless': 'This proposer ignores the votes that are reported to it, so two values are chosen.',
  'broken-low-promise': 'When a vote does not raise the promise, an older ballot can replace it.',
  'broken-memory': 'When acceptors keep their votes only in memory, two values are chosen.',
  'broken-numbering': 'Ballots that begin with the node’s number are safe, but can stop progress.',
  'crash-after-accepted': 'A message that was sent no longer needs its sender.',
  'crash-and-restart':
    'An acceptor keeps its promises and votes over a crash, because they are on disk before it replies.',
  'crash-before-accepted': 'A vote counts when it is on disk, even if no message ever reports it.',
  'duelling-proposers': 'Paxos never chooses two values, but two proposers can keep it from choosing any.',
  'duplicated-and-reordered': 'Paxos agrees even when messages arrive twice or late.',
  'even-split': 'Half of a cluster is not a majority, so both halves wait.',
  'flapping-link': 'Retries with higher ballots get through any link that works long enough for two round trips.',
  'lost-promise': 'Losing a message costs time, not agreement.',
  'lying-disk': 'When a disk loses what it reported as saved, Paxos is unsafe and two values are chosen.',
  'majority-and-minority': 'When the network splits, the majority continues and the minority waits.',
  majority: 'Any majority of the nodes can choose a value, and fewer cannot.',
  'one-way-link': 'To lead, a node must be heard; to learn, it must hear.',
  'quorums-that-miss': 'When the quorums of the two phases need not meet, Paxos is unsafe and two values are chosen.',
  'sleeping-proposer': 'A node that was frozen does not know it, and does no harm.',
  'slow-disk': 'A quorum is as fast as its slowest member.',
  'trace-chosen-is-adopted': 'Once a value is chosen, every later ballot proposes it.',
  'trace-duel': 'Two proposers can overtake each other for ever.',
  'trace-erased-disk': 'Step by step, an acceptor forgets its vote, which is unsafe: two values are chosen.',
  'trace-one-vote-is-adopted': 'A proposer adopts a reported vote, even if its value is not chosen.',
  'trace-one-vote-is-missed': 'A vote that no promise reports binds nobody.',
  'trace-votes-do-not-add-up': 'A majority that holds one value in different ballots has not chosen it.',
  'two-votes-choose':
    'Only quorums of different phases must meet: a large one in phase 1 allows a small one in phase 2.',

  // Stories of Multi-Paxos
  'behind-a-snapshot': 'A server that lags behind a truncated log catches up from a snapshot.',
  'broken-hurry': 'This leader confirms a write before it is chosen.',
  'client-retry': 'A client that gets no reply asks again, and its operation still takes effect once.',
  'deaf-leader': 'A leader that is heard but hears nobody must find out by itself that it should step down.',
  'even-split-log': 'Half is not a majority, however long the log is.',
  'gap-and-no-op': 'A new leader fills a slot with a no-op if no vote for it is reported, and only then.',
  'leader-crash': 'A leader can crash at any moment: the next one finishes what may be chosen.',
  'leader-with-one-follower': 'With quorums of four promises and two votes, an elected leader needs only one follower.',
  'leader-without-votes':
    'With quorums of two promises and four votes, a server can lead and still have nothing chosen.',
  'lost-disk': 'A server that has lost its disk must not vote as if it had never voted.',
  'replace-a-server': 'The log also decides who belongs to the cluster.',
  'stale-read': 'A server that is cut off can answer a read from an outdated table.',
  'trace-gap': 'Step by step, a new leader keeps two reported writes and puts a no-op between them.',
  'trace-next-id': 'Two leaders are asked for the next ID, and only the one with a majority can answer.',
  'transaction-ids': 'Servers hand out the same transaction IDs in the same order, despite loss and a crash.',
  'two-leaders': 'Two servers can believe that they lead; only one can have anything chosen.',

  // Stories of Raft
  'broken-commit-index': 'This follower commits entries that the leader has not confirmed.',
  'broken-heartbeat': 'This leader counts the reply to an unchecked heartbeat as a copy of its log.',
  'broken-late-append': 'When every append cuts the log, a late one deletes a committed entry.',
  'broken-match-index': 'This leader derives the match index from the next index, which is only a guess.',
  'broken-old-reply': 'When a vote of an earlier term is counted, one term gets two leaders.',
  'deposed-leader-commits': 'A replaced leader can still finish an entry that its successor holds.',
  'disruptive-server':
    'Without PreVote, a server that was cut off comes back with a higher term and deposes a good leader.',
  election: 'A majority of votes makes a leader; a term has one at most.',
  'figure-7': 'A new leader repairs logs that are too short, too long, or both.',
  'figure-8': 'An entry of an earlier term is not committed by counting its copies.',
  'joint-consensus': 'With joint consensus several members change at once: for a while, two groups must agree.',
  'lagging-server': 'A follower that needs entries which are no longer in the log gets a snapshot.',
  'leadership-transfer': 'A leader can hand over, so that nobody waits for an election timeout.',
  'matching-logs': 'A follower with other entries gets the leader’s, from the last one on which both logs agree.',
  'one-server-at-a-time': 'Members change one at a time, so that every old majority meets every new one.',
  'overwritten-entries': 'A leader that is cut off can append, but not commit; the next one overwrites what it has.',
  'pre-vote': 'With PreVote, a server that was cut off does not disturb the leader when it comes back.',
  'raft-client-retry': 'A request can be in the log twice, and still takes effect once.',
  'raft-deaf-leader': 'Without CheckQuorum, followers stay with a leader that hears nobody.',
  'raft-stale-read': 'A leader that does not know it was deposed can return stale data.',
  'refused-candidate': 'Only a granted vote resets the election timer.',
  replication: 'An entry is committed when a majority has saved it.',
  'split-vote': 'Random timeouts break a tie: the candidate that asks again first gets the votes.',
  'trace-figure-8-safe': 'An older entry is safe once the leader has copied an entry of its own term to a majority.',
  'trace-figure-8': 'Follow the Raft paper’s figure 8, and see whether an entry on a majority can be overwritten.',
  'trace-stale-read': 'Step by step, a leader that is cut off answers a read with an old value.',

  // Stories of ZAB
  'trace-truncated': 'A former leader returns as a follower, and drops the proposal that only it had logged.',
  'zab-broken-connection':
    'One lost packet is enough to end a connection, and with it the follower’s trust in its leader.',
  'zab-late-server': 'A follower that lacks transactions which are no longer in the log gets the database.',
  'zab-latest-history': 'The server with the latest history is elected, even if another has a higher number.',
  'zab-minority': 'A leader that loses its quorum stops leading.',
  'zab-new-members': 'A change of members needs a quorum of the old members and one of the new.',
  'zab-phases':
    'A new leader needs three things: votes, an epoch that a quorum accepts, and a history that a quorum has.',
  'zab-stale-read': 'ZooKeeper answers a read at any server, which is fast but can return an old value.',
  'zab-truncated': 'What a leader proposed and no quorum has is removed from its history.',

  // Stories of two-phase commit
  'all-said-yes': 'When every server says yes, a transaction commits in two round trips.',
  'coordinator-gone': 'Servers that said yes are blocked until their crashed coordinator returns.',
  'one-said-no': 'One server’s no aborts the transaction for all.',

  // Comparisons
  blocked: 'When its coordinator crashes, two-phase commit must wait, while Raft carries on.',
  'etcd-loses-region':
    'Across continents, the election timeout still decides how long a lost region stops the service.',
  'etcd-or-zookeeper': 'A silent cut closes no connection, so each system waits for its timeout.',
  'region-fails': 'When a region fails, the time without service follows the election timeout.',
  'same-partition': 'When only one server reaches a majority, progress depends on whether the old leader steps down.',

  // Experiments
  'distance-cost': 'A write takes a round trip to the leader, and one from there to a quorum.',
  'election-timeout':
    'A short timeout replaces a crashed leader sooner, until elections no longer have time to finish.',
  'etcd-election-timeout': 'A short timeout replaces a dead leader sooner, but also replaces one that has only paused.',
  'etcd-failover': 'With etcd’s timers, a new leader takes a little more than one election timeout.',
  'figure-16': 'A little randomness in the election timeout ends the split votes.',
  'loss-cost': 'A quorum hides most lost messages between servers, but a client has to wait for its timeout.',
  minority: 'The same three nodes decide as a majority of five, and never as half of six or a minority of seven.',
  'rivals-and-loss':
    'Rivals overtake each other’s ballots, which costs more of them than losing a quarter of the messages does.',
  'rolling-restart': 'On an orderly stop, etcd’s leader hands over, while ZooKeeper holds an election.',
  'slow-member': 'A quorum does not wait for its slowest member, unless it cannot do without it.',
  'tcp-loss-cost': 'Over TCP a lost packet is only late, and a quorum hides most of the delays between servers.',
};
