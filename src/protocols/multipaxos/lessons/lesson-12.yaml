synod: 1
title: A new leader and the open slots
about: How Multi-Paxos recovers a log, and why no transaction ID is given twice.
protocol: multipaxos
nodes: 3
clients: 2
seed: 1
network: { latency: 500 ms }
# Timeouts are long, so that elections and retries happen only when a step asks for them.
config: { electionMin: 5 min, electionMax: 10 min, retryAfter: 5 min, preVote: false, checkQuorum: false, clientTimeout: 5 min, load: { sessions: 0 } }
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
  - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
steps:
  - say: >
      c1 wants the first transaction ID. The leader, n1, has voted for that request in slot 1 and sent its accepts. Lose them
      by dragging n1 away.
    skip: 2.9 s
    point: n1
    hint: By keyboard, press 1 and then I.
    do:
      - { type: partition, groups: [[n1], [n2, n3, c1, c2]] }
    for: 500 ms
    expect: [2 accepts lost, nothing chosen]
    explain: 'Slot 1 is open: it has a vote, but nothing is chosen in it.'

  - say: n1 reaches n3 again, and c2 asks it for an ID too. n1 puts that request in slot 2. How far does it get?
    point: [n3, logs]
    commands:
      - { type: partition, groups: [[n1, n3, c1, c2], [n2]] }
      - { type: request, node: c2, request: { type: operate, operation: begin, server: n1 } }
    hint: Each slot is a Paxos of its own. What does the ID depend on?
    answers:
      - text: It is not chosen, because n3 has missed slot 1
        expect: nothing chosen
        why: That is Raft’s rule. An acceptor votes in any slot, in any order.
      - text: It is chosen, and c2 gets ID 2
        expect: 'c2 answered #2'
        why: That would be right only if a “begin” wins slot 1, and nobody knows that yet.
      - text: It is chosen, but c2 must wait for its ID
        right: true
        expect: [slot 2 chosen, nothing chosen in slot 1, never a node applies slot 2, never c2 answered]
      - text: It is chosen, and c2 gets ID 1
        expect: 'c2 answered #1'
        why: The request of c1 may still win slot 1, and with it ID 1.
    for: 2.5 s
    explain: >
      Slots are chosen in any order, so a log can have gaps, even below a chosen slot. They are applied strictly in order,
      and an ID comes only from applying.

  - say: Before n1 can try slot 1 again, crash it. Then heal the network with Shift+J.
    point: n1
    hint: Press 1, then C, then Shift+J.
    do:
      - { type: crash, node: n1 }
      - { type: partition, groups: [[n1, n2, n3, c1, c2]] }
    for: 500 ms
    explain: n3 has one vote, in slot 2, and n2 has none. The only vote in slot 1 is on a server that is down.

  - say: n2, whose log is empty, campaigns with ballot 2.2. How does n3 answer its prepare?
    point: [n2, n3]
    commands:
      - { type: fire, node: n2, timer: election }
    hint: What does an acceptor compare? And how many slots did the prepare of lesson 6 cover?
    answers:
      - text: It refuses, because the log of n2 is behind its own
        expect: 1 refuse from n3 sent
        why: Raft elects only servers with a good log. Paxos elects anybody, and then tells it what it lacks.
      - text: It promises for each slot in a separate message
        expect: 2 promises from n3 sent
        why: An acceptor keeps one promise for the whole log.
      - text: It promises once, with its votes in all slots
        right: true
        expect: [n3 promises ballot 2.2, 1 promise from n3 sent, never 2 promises from n3 sent]
    for: 800 ms
    expect: exactly 1 prepare from n2 to n3
    explain: >
      The prepare covers every slot that n2 does not know to be chosen, so one round is enough for its whole time as leader.
      Some textbooks report one slot at a time: that takes another round for each of those slots in which somebody has voted.

  - say: This promise will make n2 the leader. It hears of the request of c2 in slot 2, and of nothing in slot 1. What does it propose?
    point: logs
    hint: n2 cannot tell whether slot 2 is chosen. What keeps it from being applied?
    answers:
      - text: Slot 2 again, and nothing in slot 1 until n1 is back
        expect: nothing chosen in slot 1
        why: A majority reported no vote in slot 1, so nothing was chosen there, and n2 is free.
      - text: A no-op in slot 1, and the request of c2 in slot 2
        right: true
        expect: [no-op chosen in slot 1, '"c2.1500#1 begin" chosen in slot 2 in ballot 2.2', n2 applies slot 2, never 1 prepare sent]
      - text: A no-op in each slot, since one vote is no majority
        expect: no-op chosen in slot 2
        why: With the vote of n1, which n2 cannot see, slot 2 was already chosen.
      - text: The request of c2 in slot 1, which closes the gap
        expect: '"c2.1500#1 begin" chosen in slot 1'
        why: A reported vote binds the leader in the slot in which it was cast. Commands never move.
    for: 2 s
    explain: >
      A new leader proposes every reported vote again, in its own ballot. It fills the gaps with no-ops, commands that do
      nothing, so that the slots above them can be applied.

  - say: c2 has heard nothing, and repeats its request. Which ID does it get?
    point: [c2, logs]
    commands:
      - { type: fire, node: c2, timer: ask again 500 }
    hint: Apply the log of n2 from the left, with a counter that starts at 1.
    answers:
      - { text: 'ID 3, from the next free slot', expect: 'c2 answered #3', why: The servers recognise a repeated request. }
      - { text: 'ID 2, the number of its slot', expect: 'c2 answered #2', why: 'The counter counts transactions, not slots.' }
      - { text: 'ID 1, which c1 did not get', right: true, expect: ['c2 answered #1', never c1 answered] }
    until: c2 answered
    for: 200 ms
    explain: >
      The no-op used no ID, so the request in slot 2 got the first. Had n1 answered early with ID 2, it would have been
      wrong.

  - say: >
      Once more, n1 has crashed with the only vote for the request of c1, and c1 has crashed too. This time, get that
      request chosen in slot 1. Arrange the cluster, start an election, and run it.
    start:
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
        - { at: 2.9 s, type: partition, groups: [[n1], [n2, n3, c1, c2]] }
        - { at: 3.3 s, type: crash, node: n1 }
        - { at: 3.3 s, type: crash, node: c1 }
        - { at: 3.3 s, type: partition, groups: [[n1, n2, n3, c1, c2]] }
    skip: 3.4 s
    point: [n1, logs]
    hint: The next leader must hear of that vote. Restart n1, fire its election timeout, then press Space.
    do:
      - { type: restart, node: n1 }
      - { type: fire, node: n1, timer: election }
    done: '"c1.1500#1 begin" chosen in slot 1'
    for: 1 s
    explain: >
      A single vote survives if the new leader’s majority includes its voter, and can be dropped if not. So a request that
      got no reply may still take effect, long after its client has gone.

  - say: >
      Again only n1 has voted for the request of c1, and nothing is chosen. n2 is campaigning and reaches only n1, while c2
      asks n2 for an ID. Which one does c2 get?
    start:
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
        - { at: 2.9 s, type: partition, groups: [[n1], [n2, n3, c1, c2]] }
        - { at: 3.6 s, type: partition, groups: [[n1, n2, c1, c2], [n3]] }
        - { at: 3.6 s, type: request, node: n2, request: { type: campaign } }
        - { at: 3.7 s, type: request, node: c2, request: { type: operate, operation: begin, server: n2 } }
    skip: 3.8 s
    point: [c2, logs]
    hint: What will the promise of n1 report?
    answers:
      - text: ID 2, because the request of c1 goes first
        right: true
        expect: ['"c1.1500#1 begin" chosen in slot 1', 'c1 answered #1', 'c2 answered #2']
      - text: ID 1, because the chosen log is still empty
        expect: 'c2 answered #1'
        why: For all that n2 knows, n3 has voted in slot 1 too, and c1 already has ID 1.
      - text: None, until n3 reports on slot 1
        expect: never c2 answered
        why: n2 need not find out whether slot 1 was chosen. It gets the same request chosen again.
    for: 3.2 s
    explain: >
      A new leader gives new commands only the slots above all that were reported to it. Any ID that was given out comes
      from a chosen slot, and every majority reports that slot.

  - say: >
      This broken n1 saves a round trip: it gave c1 ID 1 as soon as it had voted itself. Then it was cut off, and n2 took
      over. What does c2 get from n2?
    start:
      mutant: id-before-chosen
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
        - { at: 2.9 s, type: partition, groups: [[n1, c1], [n2, n3, c2]] }
        - { at: 3.6 s, type: request, node: n2, request: { type: campaign } }
        - { at: 5 s, type: request, node: c2, request: { type: operate, operation: begin, server: n2 } }
    skip: 5.2 s
    point: [c1, c2]
    hint: Which votes were reported to n2?
    answers:
      - text: ID 2, because n2 recovers the open slot
        expect: 'c2 answered #2'
        why: n2 recovers only what its majority reports, and n1 was not in it.
      - text: No ID, because n1 still claims to lead
        expect: never c2 answered
        why: n2 has a majority, and does not need n1 to agree.
      - text: ID 1, so that two transactions share it
        right: true
        expect: ['c2 answered #1', '"c2.1500#1 begin" chosen in slot 1']
    until: c2 answered
    explain: >
      One vote binds no later leader. IDs are unique only because a server answers after the slot, and every slot before
      it, is chosen.

  - say: >
      Of these five servers, n3 missed the prepare of ballot 2.5, but then voted in it, for the request of c2 in slot 1. Now
      a delayed accept of ballot 1.1 arrives, for the request of c1 in the same slot. What does n3 do?
    start:
      nodes: 5
      clients: 3
      config: { heartbeat: 1 min, tellAtOnce: false, electionMin: 5 min, electionMax: 10 min, retryAfter: 5 min, preVote: false, checkQuorum: false, clientTimeout: 5 min, load: { sessions: 0 } }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: partition, groups: [[n1, n3, c1, c3], [n2, n4, n5, c2]] }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
        - { at: 2.2 s, type: request, node: n5, request: { type: campaign } }
        # The accept for slot 1 is slow, and that for slot 2 overtakes it.
        - { at: 2.6 s, type: link, from: n1, to: n3, settings: { latency: 4 s } }
        - { at: 2.8 s, type: link, from: n1, to: n3, settings: null }
        - { at: 2.8 s, type: request, node: c3, request: { type: operate, operation: begin, server: n1 } }
        - { at: 4.4 s, type: crash, node: n2 }
        - { at: 4.4 s, type: partition, groups: [[n1, n2, n3, n4, n5, c1, c2, c3]] }
        - { at: 4.4 s, type: cut, links: [{ from: n5, to: n1 }] }
        - { at: 4.4 s, type: request, node: c2, request: { type: operate, operation: begin, server: n5 } }
    skip: 6.4 s
    point: [n3, logs]
    hint: n3, n4 and n5 have chosen slot 1. What would the next leader hear if n3 changed its vote?
    answers:
      - text: It votes again, as 1.1 is the last prepare that it saw
        expect: 1 accepted from n3 to n1 sent
        why: That would erase one of the three votes that chose slot 1.
      - text: It refuses, as its vote in 2.5 counts as a promise too
        right: true
        expect: [1 refuse from n3 to n1 sent, never n3 saves]
      - text: It asks n5 which request was chosen, and takes that
        expect: 1 query from n3 sent
        why: An acceptor decides alone, by comparing ballots.
    for: 1 s
    explain: >
      Voting raises an acceptor’s promise to that ballot. Otherwise n3 would go back to ballot 1.1, a majority of n1, n2 and
      n3 would report only the request of c1, and slot 1 would be chosen twice.

  - say: >
      n3 holds ballot 2.5 in slot 1 and the older 1.1 in slot 2, an order that no Raft log has. n1 holds 1.1 in both, for c1 and c3.
      n5 has crashed and n4 campaigns: whose requests are chosen in slots 1 and 2?
    point: logs
    commands:
      - { type: crash, node: n5 }
      - { type: mend }
      - { type: request, node: n4, request: { type: campaign } }
    hint: n1 and n3 will both report to n4. Recall the rule of lesson 3.
    answers:
      - text: Those of c1 and c3, from the first leader’s full log
        expect: '"c1.1500#1 begin" chosen in slot 1'
        why: In slot 1, ballot 2.5 outranks 1.1. No log is taken over as a whole.
      - text: That of c2 and a no-op, as only the highest ballot of all counts
        expect: never "c3.1500#1 begin" chosen in slot 2
        why: Ballots are compared within a slot. In slot 2, the highest is 1.1.
      - text: Those of c2 and c3, which come from two different leaders
        right: true
        expect: ['"c2.1500#1 begin" chosen in slot 1 in ballot 3.4', '"c3.1500#1 begin" chosen in slot 2']
    for: 2.7 s
    explain: >
      A new leader takes the highest ballot slot by slot, and so can build a log that no earlier leader had. Any mix of
      ballots, gaps and chosen slots can occur in one server’s log.

  - say: >
      Every takeover needs a higher ballot. In this plain Paxos, ballots begin with the server’s number instead of the
      round, and n3 crashed after its prepare. n1 proposes blue: what happens?
    start:
      protocol: paxos
      mutant: node-number-first
      config: { backoffMax: 2 s }
      commands:
        - { at: 0 s, type: propose, node: n3, value: red, slot: 1 }
        - { at: 750 ms, type: crash, node: n3 }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
    skip: 2 s
    point: [n1, n2]
    hint: Here 30001 is the first round of n3, and 10001 that of n1.
    answers:
      - text: n1 retries for ever, but nothing unsafe happens
        right: true
        expect: [nothing chosen, 3 prepares from n1 to n2, never two values]
      - text: Blue is chosen, since ballots are still unique
        expect: [blue chosen, never two values]
        why: Unique ballots are enough for safety. To make progress, n1 must also outbid n3.
      - text: Red and blue can both be chosen now
        expect: two values
        why: Safety needs only that ballots are unique and ordered, and they still are.
    for: 10 s
    expect: never a check violated
    explain: >
      No ballot of n1 or n2 can ever pass one of n3, so a healthy majority is stuck. With the round first, any server can
      outbid any other.
