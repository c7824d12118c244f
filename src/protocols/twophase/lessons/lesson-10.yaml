synod: 1
title: Why two-phase commit blocks
about: It looks like Paxos, until one server fails.
protocol: twophase
nodes: 4
seed: 1
network: { latency: 500 ms }
steps:
  - say: >
      n2, n3 and n4 each hold part of a transaction, and all must commit it or none. n1 is their coordinator. Start a
      transaction by proposing red at n1.
    point: n1
    hint: Right-click n1 and choose “Propose a value”. By keyboard, press 1 and then P.
    do:
      - { type: propose, node: n1, value: red }
    for: 750 ms
    expect: 3 yes sent
    explain: In phase 1, the coordinator asks whether everybody can commit. A participant that says yes gives up its right to abort.

  - say: Let the votes arrive.
    point: n1
    for: 1.5 s
    expect: everyone learns "commit red" in transaction 1
    explain: In phase 2, the coordinator saves its decision and announces it. That makes two round trips, as in Paxos.

  - say: Now drag n4 away.
    point: n4
    hint: Or right-click n4 and choose “Isolate”. By keyboard, press 4 and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3], [n4]] }
    explain: Three of four servers are still together.

  - say: n1 starts the transaction blue. What becomes of it?
    point: n1
    commands:
      - { type: propose, node: n1, value: blue }
    hint: What may n1 do about a vote that does not come?
    answers:
      - text: It is aborted, since n1 gives up when its timer fires
        right: true
        expect: '"abort blue" chosen'
      - text: It stays open, since n1 needs an answer from n4
        expect: nothing chosen
        why: Only a commit needs that answer. A coordinator that has not decided may always abort.
      - text: It is committed, since three of four agree
        expect: '"commit blue" chosen'
        why: Each participant holds its own part, so nobody can say yes on behalf of n4.
    for: 3.2 s
    expect: [2 yes to n1, n2 and n3 learn "abort blue" in transaction 2]
    explain: A commit needs every vote, so n1 timed out and aborted. That is a nuisance, but nobody is stuck.

  - say: In this fresh cluster, all three have said yes to red, and their votes are in flight. Crash the coordinator.
    start: {}
    point: n1
    commands:
      - { type: propose, node: n1, value: red }
    skip: 750 ms
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: All participants are up, and the network is whole.

  - say: What do the participants do?
    point: [n2, n3, n4]
    hint: What does each participant know about n1, and about the others?
    answers:
      - text: They commit, because every one of them said yes
        expect: '"commit red" chosen'
        why: For all they know, n1 missed a vote, timed out and aborted.
      - text: They abort, because no decision arrives in time
        expect: '"abort red" chosen'
        why: For all they know, n1 got every vote and committed.
      - text: They keep asking, because they may not decide
        right: true
        expect: [nothing chosen, 6 asks sent]
    for: 8 s
    explain: They keep asking n1, and are blocked. A real database would hold its locks all this time.

  - say: Unblock them, and run the cluster until n2 knows the outcome.
    point: n1
    hint: Only one server can decide. Restart it, then choose “Run it”.
    do:
      - { type: restart, node: n1 }
    done: n2 learns in transaction 1
    for: 1 s
    explain: Nothing helps but the coordinator’s return, however long that takes.

  - say: >
      Why not simply abort after a while? Here n1 crashed a moment later, between its write to disk and its first
      message of phase 2, so the participants have seen exactly the same. What do they hear now that it has restarted?
    start:
      commands:
        - { at: 0 s, type: propose, node: n1, value: red }
        - { at: 750 ms, type: crash, node: n1, point: after-save }
        - { at: 6 s, type: restart, node: n1 }
    skip: 6.001 s
    point: n1
    hint: What did n1 write, and on what grounds?
    answers:
      - text: Abort, because n1 had announced nothing so far
        expect: n2 learns "abort red"
        why: The decision is made when it is saved, not when it is announced. The commit was on the disk of n1.
      - text: A new request to vote, because the votes are lost
        expect: 1 prepare from n1 sent
        why: The votes no longer matter once the decision is on disk.
      - text: Commit, because n1 had decided before it crashed
        right: true
        expect: n2 learns "commit red"
    until: n2 learns
    for: 700 ms
    explain: The same silence can hide an abort or a commit, so neither guess is safe. The decision lives on a single disk.

  - say: Compare Paxos. n1 wants the value “commit” chosen, and its accept has reached only n2. Crash n1.
    start:
      protocol: paxos
      nodes: 5
      commands:
        - { at: 0 s, type: propose, node: n1, value: commit }
        - { at: 1.1 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }
        - { at: 1.6 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
    skip: 2.1 s
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: Again, the server in charge has vanished half-way.

  - say: n3 loses patience and proposes “abort”, and n2 is the first to answer. What happens?
    point: [n2, n3]
    commands:
      - { type: propose, node: n3, value: abort }
    hint: What does n3 find out in phase 1?
    answers:
      - text: Nothing is chosen until n1 returns to finish its ballot
        expect: nothing chosen
        why: No ballot has to be finished by its owner. Any majority can take over with a higher one.
      - text: Abort is chosen, as commit had only two votes of five
        expect: abort chosen
        why: n3 cannot know that. n2 reported its vote, so n3 gave up its own value.
      - text: Commit is chosen, although n3 wanted the opposite
        right: true
        expect: commit chosen
    for: 2.2 s
    expect: commit chosen in ballot 2.3
    explain: >
      In Paxos a decision lives on a majority, so anybody can take over. That is why distributed databases often replicate
      the coordinator of two-phase commit with Paxos or Raft.
