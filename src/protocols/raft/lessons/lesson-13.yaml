synod: 1
title: Changing members
about: Add and remove servers without ever having two majorities.
protocol: raft
nodes: 3
clients: 1
seed: 9
network: { latency: 500 ms }
# Timeouts are long, so that elections happen only when a step asks for them, and c1 does not ask twice.
config: { electionMin: 5 min, electionMax: 10 min, preVote: false, checkQuorum: false, clientTimeout: 5 min, load: { sessions: 0 } }
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
  - { at: 5.2 s, type: crash, node: n3 }
steps:
  - say: >
      n3 has died, and one more failure would stop this cluster. The list of members, called the configuration, can be
      changed while it runs. Add the spare server by dragging it onto the island.
    skip: 5.3 s
    point: n3
    hint: Or click the spare server. By keyboard, press A.
    do:
      - { type: add, node: n4 }
    for: 200 ms
    expect: 1 join from n4 sent
    explain: n4 has an empty disk, and asks to join. All servers must agree on who votes, so the change will be an entry in the log.

  - say: n1 leads, and its log has two entries. What does it do first for n4?
    point: [n4, logs]
    hint: With four members, how many copies does a write need, and who can provide them?
    answers:
      - text: It makes n4 a member, and then sends it the log
        expect: n4 accepts entry 1 after n1 accepts entry 3
        why: Every write would then wait until n4 had copied the whole log, which can take hours.
      - text: It sends n4 the log, and then makes it a member
        right: true
        expect: n1 accepts entry 3 after n4 accepts entry 2
      - text: It calls an election, in which n4 can take part
        expect: 1 request-vote sent
        why: A change of members needs no new term.
    until: n1 accepts entry 3
    for: 100 ms
    explain: n4 caught up without a vote. Only then did n1 append entry 3, the configuration n1, n2, n3 and n4.

  - say: Entry 3 is on its way to n2 and n4. Drag n4 away before it arrives.
    point: n4
    hint: Or right-click n4 and choose “Isolate”. By keyboard, press 4 and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3, c1], [n4]] }
    explain: n1 and n2 are left, as they were when n3 died.

  - say: c1 writes x = 2, which becomes entry 4. What can n1 and n2 commit?
    point: logs
    commands:
      - { type: request, node: c1, request: { type: operate, operation: put x = 2, server: n1 } }
    hint: From when does a server count by a new configuration?
    answers:
      - text: Both entries, as they are two of the three members
        expect: entry 4 committed
        why: n1 has counted four members since it appended entry 3.
      - text: Entry 3 only, which the old members decide
        expect: [entry 3 committed, never entry 4 committed]
        why: In Raft, a configuration already governs its own entry.
      - text: Neither entry, as they need a third copy
        right: true
        expect: [n2 accepts entry 3, n2 accepts entry 4, nothing chosen]
    for: 3 s
    explain: >
      A server uses the latest configuration in its log, committed or not. That is safe for one server at a time, because
      any two of the old three and any three of the new four have a server in common. It also takes a leader that has
      committed an entry of its own term, as n1 did with entry 1.

  - say: >
      A dead member raises the majority and never helps to reach it. Get n3 out of the configuration, any way you like,
      and run the cluster.
    point: [n3, n4]
    hint: A change needs a majority too. Drag n4 back, right-click n3 and choose “Remove n3”, then choose “Run it”.
    do:
      - { type: partition, groups: [[n1, n2, n3, n4, c1]] }
      - { type: retire, node: n3 }
    done: n3 leaves
    for: 1 s
    explain: >
      A leader starts a change only when the one before is committed, so entry 3 had to get its third copy first. A new
      leader must also commit an entry of its own term first, or a change that it never saw could still win with another
      majority. A cluster that has lost its majority cannot vote its way out by dropping members.

  - say: >
      Here n4 and n5 replace n2 and n3 in one go, by joint consensus: entry 2 names both the old members, n1, n2 and n3,
      and the new ones, n1, n4 and n5. It is about to reach n4 and n5 only. What does it take to commit it?
    start:
      clients: 0
      config: { changes: joint, electionMin: 5 min, electionMax: 10 min, preVote: false, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3.2 s, type: add, node: n4 }
        - { at: 3.2 s, type: add, node: n5 }
        - { at: 3.2 s, type: request, node: n1, request: { type: change-members, add: [n4, n5], remove: [n2, n3] } }
        - { at: 3.7 s, type: partition, groups: [[n1, n4, n5], [n2, n3]] }
    skip: 4.4 s
    point: logs
    hint: What do n2 and n3 believe the members to be?
    answers:
      - text: Those copies, as they make three of five
        expect: entry 2 committed
        why: The five are never counted as one group.
      - text: Those copies, and one more on either n2 or n3
        right: true
        expect: [n4 accepts entry 2, n5 accepts entry 2, nothing chosen]
      - text: Those copies, as all new members then have it
        expect: entry 2 committed
        why: The old members could then decide something else, unaware of the change.
    for: 2.5 s
    explain: Under a joint configuration, every commit and every election needs a majority of the old members and one of the new.

  - say: n2 stands for election. It reaches only n3, and both are on their way out. How far does it get?
    point: [n2, logs]
    commands:
      - { type: fire, node: n2, timer: election }
    hint: A server knows only the configurations in its own log.
    answers:
      - text: It wins, and even commits an entry 2 of its own
        right: true
        expect: [n2 leads in term 2, entry 2 of term 2 committed, never two values]
      - text: It loses, with two votes out of five
        expect: never n2 leads
        why: n2 has never heard of n4 and n5. It counts two of three.
      - text: It wins, but cannot commit without n4 or n5
        expect: [n2 leads, nothing chosen]
        why: The joint configuration binds only the servers that have it in their logs.
    for: 2.7 s
    explain: >
      With a direct switch to the new members, both islands would have had a majority and committed different entries. The
      joint configuration kept n1 from deciding for as long as the old members could decide alone.

  - say: In this fresh cluster, the leader’s own machine is to be retired. Right-click n1 and choose “Remove n1”.
    start:
      clients: 0
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
    skip: 3.2 s
    point: n1
    hint: Or drag n1 into the bin. By keyboard, press 1 and then Delete.
    do:
      - { type: retire, node: n1 }
    for: 200 ms
    expect: n1 accepts entry 2
    explain: n1 has appended entry 2, a configuration of just n2 and n3.

  - say: By its own log, n1 is no longer a member. What does it do now?
    point: [n1, logs]
    hint: Who else has entry 2 so far?
    answers:
      - text: It leads until entry 2 is committed, then hands over
        right: true
        expect: [entry 2 committed in term 1, 1 timeout-now from n1 sent after 2 appended to n1, leader changes]
      - text: It remains leader until its term is over
        expect: [n1 leaves, never leader changes]
        why: A term has no fixed end, so n1 would never leave.
      - text: It steps down at once, and leaves the others to time out
        expect: never n1 leaves
        why: Its successor might lack entry 2, and erase it.
    for: 3 s
    explain: >
      For one round trip, n1 led a cluster to which it did not belong, and did not count its own copy. Then it asked a
      member to stand for election at once.

  - say: >
      Suppose that n1 had stepped down right after appending entry 2. We imitated that with a restart, and the entry reached
      nobody. Now n2 times out: what becomes of the removal?
    start:
      clients: 0
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3.2 s, type: partition, groups: [[n1], [n2, n3]] }
        - { at: 3.2 s, type: request, node: n1, request: { type: change-members, add: [], remove: [n1] } }
        - { at: 3.3 s, type: crash, node: n1 }
        - { at: 3.4 s, type: restart, node: n1 }
        - { at: 3.8 s, type: partition, groups: [[n1, n2, n3]] }
        - { at: 3.8 s, type: fire, node: n2, timer: election }
    skip: 3.9 s
    point: [n1, logs]
    hint: A configuration is an entry like any other.
    answers:
      - text: It is overwritten, so n1 becomes a full member again
        right: true
        expect: [n2 leads in term 2, n1 accepts entry 2 of term 2, never n1 leaves]
      - text: It stands, since it took effect as soon as n1 appended it
        expect: n1 leaves
        why: When a configuration is overwritten, the one before it applies again.
      - text: It blocks n2, whose log is older than that of n1
        expect: never n2 leads
        why: n1 refuses, but n2 and n3 are a majority without it.
    for: 3 s
    expect: never a check violated
    explain: >
      Nothing unsafe happened, but the cluster lost its leader and must start the change again.

  - say: >
      In Multi-Paxos, a change governs only later slots, here from three slots after its own. n1, n2 and n3 have chosen the
      members n3, n4 and n5, and the slots in between, while n4 and n5 were cut off. Switch the old machines off by crashing n1 and n2.
    start:
      protocol: multipaxos
      clients: 1
      config: { window: 3, preVote: false, checkQuorum: false, load: { sessions: 0 } }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
        - { at: 4.5 s, type: add, node: n4 }
        - { at: 4.5 s, type: add, node: n5 }
        - { at: 4.5 s, type: partition, groups: [[n1, n2, n3, c1], [n4, n5]] }
        - { at: 4.5 s, type: request, node: n1, request: { type: change-members, add: [n4, n5], remove: [n1, n2] } }
    skip: 7.5 s
    point: [n1, n2, logs]
    hint: Right-click each and choose “Crash”. By keyboard, press 1 and then C, 2 and then C.
    do:
      - { type: crash, node: n1 }
      - { type: crash, node: n2 }
    explain: The delay lets a leader work on three slots at once and still know who votes in each. From slot 5 on, n1 and n2 have no say.

  - say: n3 fails too, just as the network heals. n4 and n5 are two of the three members. What do they do?
    point: [n4, n5, logs]
    commands:
      - { type: crash, node: n3 }
      - { type: partition, groups: [[n1, n2, n3, n4, n5, c1]] }
    hint: Which disks hold x = 1, and the change itself?
    answers:
      - text: They elect a leader, which recovers the log
        expect: n4 applies slot 1
        why: Only a majority of those who voted in a slot can, and these two never did.
      - text: They are stuck, as every copy of the log is down
        right: true
        expect: [never a node leads, never n4 applies slot 1, never n5 applies slot 1, nothing chosen]
      - text: They resume at slot 5, without the old data
        expect: slot 5 chosen
        why: They do not even know that they are members, and could apply nothing without the slots before.
    for: 10 s
    explain: >
      The new cluster should survive one failure, and did not. Choosing a change moves the votes but not the data, so keep
      the old servers running until a majority of the new ones has the log.
