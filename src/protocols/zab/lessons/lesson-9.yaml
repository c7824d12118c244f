synod: 1
title: ZAB beside Raft
about: Put ZooKeeper’s protocol and Raft through the same trouble.
protocol: zab
nodes: 3
clients: 1
seed: 1
network: { latency: 500 ms }
config: { load: { sessions: 0 } }
steps:
  - say: >
      ZAB, the protocol of ZooKeeper, also has a leader and a log, but its servers may change their votes. All three
      have empty logs, and have just voted for themselves. Who leads?
    point: [n1, n2, n3]
    skip: 200 ms
    hint: Each server is about to see the same three candidates.
    answers:
      - text: n1, as the others join the first vote that arrives
        expect: n1 leads
        why: Different servers hear different votes first. They need an order that is the same for all.
      - text: Nobody, as each keeps its vote until a timeout
        expect: never a node leads
        why: That is Raft’s split vote. Here a server switches as soon as it hears of a better candidate.
      - text: n3, as all back the highest server number
        right: true
        expect: n3 leads in epoch 1
    for: 6 s
    explain: >
      Everybody backs the newest log, and among equal logs the highest server number. n3 now leads epoch 1, which is
      ZAB’s word for a term.

  - say: Let one follower fall behind. Drag n2 away.
    point: n2
    hint: Or right-click n2 and choose “Isolate”. By keyboard, press 2 and then I.
    do:
      - { type: partition, groups: [[n1, n3, c1], [n2]] }
    explain: The leader has one follower left.

  - say: c1 writes x = 1 at the leader. ZAB stands for ZooKeeper Atomic Broadcast. When is the write confirmed?
    point: logs
    commands:
      - { type: request, node: c1, request: { type: operate, operation: put x = 1, server: n3 } }
    hint: What has to be true for the write to survive a crash of n3?
    answers:
      - text: Once n2 is back, since a broadcast is for all
        expect: never c1 answered
        why: Atomic broadcast promises everybody the same order, not the same moment. n2 can catch up later.
      - text: Once n1 has stored it too, whatever n2 does
        right: true
        expect: c1 answered done after 1 ack from n1
      - text: Once n3 has stored it, before any follower replies
        expect: 1 ack from n1 after 1 response sent
        why: A write on one disk would be lost with that server. The leader waits for a majority.
    for: 2.3 s
    expect: never 1 ack from n2
    explain: >
      The leader proposes, a majority acknowledges, and the leader commits, as in Raft. Each entry is named by its epoch
      and a counter, together called its zxid.

  - say: Crash the leader, n3, and then bring n2 back.
    point: [n2, n3]
    hint: Right-click n3 and choose “Crash”. “Heal” is on the water. By keyboard, press 3, then C, then Shift+J.
    do:
      - { type: crash, node: n3 }
      - { type: partition, groups: [[n1, n2, n3, c1]] }
    explain: n1 and n2 can talk to each other again, and both will soon miss their leader.

  - say: Who leads next, and when does n2 get x = 1?
    point: logs
    hint: Compare the two logs, and the two server numbers.
    answers:
      - text: n2 leads, and fetches x = 1 from n1 before it starts
        expect: n2 leads
        why: The election compares logs first, and the server number only breaks ties.
      - text: n1 first brings n2 up to date, and then takes office
        right: true
        expect: n1 leads after 1 diff to n2
      - text: n1 leads at once, and sends x = 1 to n2 afterwards
        expect: 1 diff to n2 after n1 leads
        why: That is how Raft does it. In ZAB, the winner leads only when a majority shares its log.
    until: leader changes
    for: 600 ms
    expect: [n1 leads in epoch 2 after 1 ack from n2, nothing chosen in transaction 2]
    explain: >
      Before it leads, the winner agrees on a new epoch and copies its log to a majority. This synchronization commits
      all its old entries, so ZAB needs no no-op.

  - say: >
      Now the same trouble in Raft: n3 has crashed, and only n1 has x = 1. The timer of n2 has run out first. Who wins
      this election?
    start:
      protocol: raft
      clients: 1
      config: { electionMin: 5 min, electionMax: 10 min, preVote: false, checkQuorum: false, load: { sessions: 0 } }
      commands:
        - { at: 0 s, type: request, node: n3, request: { type: campaign } }
        - { at: 4 s, type: partition, groups: [[n1, n3, c1], [n2]] }
        - { at: 4 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n3 } }
        - { at: 6.8 s, type: crash, node: n3 }
        - { at: 7.5 s, type: partition, groups: [[n1, n2, n3, c1]] }
        - { at: 7.5 s, type: request, node: n2, request: { type: campaign } }
    skip: 7.7 s
    point: logs
    hint: Which messages can n1 answer with?
    answers:
      - text: Nobody, since the only candidate lacks a second vote
        right: true
        expect: never a node leads
      - text: n1, since the votes move to the newer log
        expect: n1 leads
        why: That is how ZAB does it. In Raft only a candidate can get votes, and n1 is not one.
      - text: n2, since it asked first and has the higher term
        expect: n2 leads
        why: n1 adopts the term, but refuses a candidate whose log is older than its own.
    for: 2 s
    expect: [n1 enters term 2, 1 refuse from n1 to n2, never 1 request-vote from n1 sent]
    explain: ZAB searches for the best candidate. Raft turns down unfit ones until a fit one stands.

  - say: Right-click n1 and choose “Fire timer”, then “election timeout”.
    point: [n1, logs]
    hint: >
      “Fire timer” lists the timers that are running. By keyboard, go to n1 with Tab, and open its menu with Shift+F10.
    do:
      - { type: fire, node: n1, timer: election }
    until: n1 leads
    for: 200 ms
    expect: never n2 accepts entry 2 of term 1
    explain: n1 already leads, although n2 still lacks x = 1. Raft has no separate phase for synchronization.

  - say: Watch n1 repair the log of n2.
    point: logs
    for: 3 s
    expect: [1 mismatch from n2, n2 accepts entry 2 of term 1]
    explain: >
      Each append names the entry before it, so n2 noticed the gap and n1 backed up. ZAB leaves that check out, and relies
      on connections that deliver in order or break.

  - say: >
      Back in ZAB, c1 has just been told that x changed from 1 to 2, but the link from the leader to n1 is slow. As in
      ZooKeeper, any server answers reads by itself. What does c2 read at n1?
    start:
      clients: 2
      config: { reads: local, load: { sessions: 0 } }
      commands:
        - { at: 5 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n3 } }
        - { at: 9 s, type: link, from: n3, to: n1, settings: { latency: 3 s } }
        - { at: 10 s, type: request, node: c1, request: { type: operate, operation: put x = 2, server: n3 } }
        - { at: 12.1 s, type: request, node: c2, request: { type: operate, operation: get x, server: n1 } }
    skip: 12.2 s
    point: [n1, c2]
    hint: What has reached n1 so far?
    answers:
      - text: x = 1, although the new value is already confirmed
        right: true
        expect: c2 answered 1
      - text: x = 2, because a committed write is on every server
        expect: [c2 answered 2, never n1 applies slot 2]
        why: A committed write is on a majority, here n2 and n3. It has not reached n1.
      - text: x = 2, after n1 has held the read back to catch up
        expect: c2 answered 2 after n1 applies slot 2
        why: n1 cannot tell that it is behind without asking the leader, and a local read does not ask.
    until: c2 answered
    for: 100 ms
    expect: [1 response from n1 to c2, never n1 applies slot 2, Linearizability violated]
    explain: This is a stale read. Consensus orders the writes, but a follower can be behind, in Raft as well as in ZAB.

  - say: n1 still has not applied the write. c2 asks it again, but now has the read go through the log. What does it get?
    point: [n1, c2]
    commands:
      - { type: request, node: c2, request: { type: operate, operation: get x, server: n1, reads: log } }
    hint: Follow the request from n1 onwards. Who answers, and when?
    answers:
      - text: x = 1, because that is where the log of n1 ends
        expect: c2 answered 1
        why: n1 passes the read to the leader, which puts it after the write.
      - text: x = 2, which n3 sends after hearing from n2
        right: true
        expect: [c2 answered 2 after 1 ack from n2, chosen]
      - text: x = 2, straight from the leader’s own copy
        expect: [c2 answered 2, nothing chosen]
        why: n3 might have been replaced without knowing it. It answers only when a majority has stored the read.
    until: c2 answered
    for: 200 ms
    expect: [1 response from n3 to c2, never c2 answered within 2 s]
    explain: >
      The fresh answer took longer, because it needed a majority. Both protocols rest on the same idea: one leader at a
      time, who holds everything that was committed.
