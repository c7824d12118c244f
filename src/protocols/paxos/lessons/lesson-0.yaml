synod: 1
title: What is consensus?
about: Give out transaction IDs, see four simple ways fail, and arrive at Paxos.
protocol: paxos
nodes: 3
seed: 1
network: { latency: 700 ms }
# Retries and catching up are for later lessons. A new cluster is shown after 2 s, when its first queries have ended.
config: { learnEvery: 10 min, retryAfter: 1 min, backoffMin: 1 min, backoffMax: 1 min }
steps:
  - say: >
      A database gives each transaction a number, its ID. Two users, or clients, must never get the same ID. Attempt 1:
      one server, n1, decides, and client blue asks for ID 1.
    start:
      nodes: 1
      commands:
        - { at: 0.5 s, type: propose, node: n1, value: blue, slot: 1 }
    show: [votes, chosen]
    for: 1 s
    expect: blue chosen
    explain: The ring shows that n1 voted for blue. Blue is chosen, and gets ID 1.

  - say: Computers fail. Right-click n1 and choose “Crash”.
    hint: Right-click the circle of n1. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: n1 is down, so no client gets an ID. We need more servers.

  - say: >
      Attempt 2: three servers, and each may decide alone. But the network between them can fail too. Drag n3 off the
      white island.
    start:
      mutant: quorum-of-one
      checks: [Agreement]
      # These belong to the next step. A server decides at once, so they must wait for the learner’s answer.
      commands:
        - { at: 2.3 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 2.8 s, type: propose, node: n3, value: red, slot: 1 }
    skip: 2 s
    hint: Drag until n3 has an island of its own, or choose “Isolate” in its menu. By keyboard, press 3 and then I.
    do:
      - { type: partition, groups: [[n1, n2], [n3]] }
    explain: n3 still runs, but no message can go from one island to another.

  - say: Blue asks n1 for ID 1, and red asks n3. Who gets it?
    hint: What does n3 know about blue?
    answers:
      - text: Only blue
        expect: [blue chosen, never red chosen]
        why: n3 never hears of blue, and it may decide alone.
      - text: Only red
        expect: [red chosen, never blue chosen]
        why: n1 never hears of red, and it may decide alone.
      - text: Both clients
        right: true
        expect: two values
    for: 2 s
    explain: Two clients have the same ID. The servers must agree before they answer.

  - say: >
      Attempt 3: a client needs the votes of a majority, two of three servers, and a vote is final. The dots are
      messages. Blue asks n1 and red asks n3: who gets ID 1?
    start:
      mutant: one-phase-final-votes
      commands:
        - { at: 2 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 2 s, type: propose, node: n3, value: red, slot: 1 }
    show: [votes, chosen, packets]
    skip: 2.1 s
    hint: Count the servers that each request can reach.
    answers:
      - text: Only blue
        right: true
        expect: [blue chosen, never red chosen]
      - text: Both clients
        expect: two values
        why: Red gets only the vote of n3.
      - text: Nobody
        expect: nothing chosen
        why: Two of three votes are enough.
    for: 2 s
    explain: Two majorities always share a server. It votes only once, so only one client can win.

  - say: >
      Now the network works, and each server still votes only once. Blue, red and green ask at the same time. Who gets
      ID 1?
    start:
      mutant: one-phase-final-votes
      config: { learnEvery: 10 min, retryAfter: 1.2 s, backoff: false }
      commands:
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 2 s, type: propose, node: n2, value: red, slot: 1 }
        - { at: 2 s, type: propose, node: n3, value: green, slot: 1 }
    skip: 2.1 s
    hint: A client needs two votes. Which server can give the second?
    answers:
      - text: Blue, which asked n1
        expect: blue chosen
        why: Blue needs a second vote, but n2 and n3 have already voted.
      - text: All three clients
        expect: two values
        why: One vote is not a majority.
      - text: Nobody, ever
        right: true
        expect: nothing chosen
    for: 4 s
    expect: [never n1 accepts red, never n2 accepts green, never n3 accepts blue]
    explain: No vote can change, so the vote is split for ever.

  - say: >
      Attempt 4: a server changes its vote to the newest request. Here n1 and n2 have given ID 1 to blue. Drag n2 to the
      island of n3.
    start:
      mutant: one-phase-changing-votes
      commands:
        - { at: 2 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
    skip: 6 s
    hint: Drop n2 on top of n3. By keyboard, go to n2 with Tab and the arrows, and move it from its menu (Shift+F10).
    do:
      - { type: partition, groups: [[n1], [n2, n3]] }
    explain: Now n2 and n3 are a majority. n3 has never heard of blue.

  - say: Now red asks n3 for ID 1 too. Who has it in the end?
    commands:
      - { type: propose, node: n3, value: red, slot: 1 }
    hint: Which request is the newest for n2?
    answers:
      - text: Only blue
        expect: never red chosen
        why: n2 changes its vote, so red gets a majority too.
      - text: Both clients
        right: true
        expect: two values
      - text: Only red
        expect: [red chosen, never two values]
        why: Blue has already got ID 1, and may be using it.
    for: 2 s
    explain: First blue had a majority, and then red. n3 did not know about the earlier votes.

  - say: >
      Attempt 5, part 1: first collect the earlier votes of a majority. Again blue has ID 1, red asks n3, and n2 will
      report its vote for blue. Who should get the vote of n3?
    start:
      commands:
        - { at: 2 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 6 s, type: partition, groups: [[n1], [n2, n3]] }
        - { at: 6 s, type: propose, node: n3, value: red, slot: 1 }
    skip: 6.1 s
    hint: n3 cannot reach n1. Did n1 vote for blue too?
    answers:
      - text: Red, its own client
        expect: red chosen
        why: Then two clients would have ID 1 again.
      - text: Blue, the earlier vote
        right: true
        expect: [n3 accepts blue, never two values]
    for: 3.1 s
    explain: >
      Blue may already have won, so n3 adopts blue in place of red. There are now two phases: phase 1 collects earlier
      votes, and phase 2 requests new votes.

  - say: >
      Part 1 leaves one problem. n2 is now on both islands, and will report to n1 and n3 that it has not voted. Blue
      asks n1 and red asks n3: who gets ID 1?
    start:
      # Without the promise, which is the next idea.
      mutant: accept-without-ballot-check
      checks: [Agreement]
      commands:
        - { at: 2 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 2.5 s, type: propose, node: n3, value: red, slot: 1 }
    skip: 2.6 s
    hint: Neither server finds a vote to adopt, and votes may still change.
    answers:
      - text: Only blue
        expect: never red chosen
        why: n3 heard of no vote for blue, so it still supports red.
      - text: Both clients
        right: true
        expect: two values
    for: 2.4 s
    expect: [n2 accepts blue after 1 promise from n2 to n3, n2 accepts red after n2 accepts blue]
    explain: >
      After its report to n3, n2 voted for blue, so the report became false. Then it voted for red too. We must stop
      the late vote for blue.

  - say: >
      Attempt 5, part 2: to stop late votes, each request gets a number, its ballot. Ballot 1.3 means round 1, the first
      try, of n3: a higher number than 1.1 of n1. Run the same story, and watch n2.
    start:
      commands:
        - { at: 2 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
        - { at: 2.5 s, type: propose, node: n3, value: red, slot: 1 }
    show: [votes, chosen, packets, ballots]
    skip: 2.6 s
    for: 0.7 s
    expect: n2 promises ballot 1.3 after n2 promises ballot 1.1
    explain: >
      With its report, n2 gives n3 a promise: “I will not vote in a ballot lower than 1.3.” Each server shows the
      highest ballot that it has promised.

  - say: Next, n1 requests votes for blue in ballot 1.1, and n3 for red in ballot 1.3. Who gets ID 1?
    hint: Is 1.1 lower than the ballot that n2 has promised?
    answers:
      - text: Both clients
        expect: two values
        why: n2 keeps its promise, so blue gets no majority.
      - text: Only blue
        expect: blue chosen
        why: Blue came first, but its ballot is lower than the promise.
      - text: Only red
        right: true
        expect: [red chosen, never two values]
    for: 1.7 s
    expect: [1 accept from n1 to n2, 1 nack from n2 to n1 sent, never n2 accepts blue]
    explain: >
      n2 kept its promise, and refused blue. A split vote is no longer final either: a server can try again, in round
      2. The round counts first, so ballot 2.1 is higher than 1.2 or 1.3.

  - say: >
      In a new story, n1 starts ballot 2.1. Labels will show who promises it. n1 will collect blue from ballot 1.1 and
      red from 1.2: which must it adopt?
    start:
      given:
        n1: { accepted: { ballot: 1.1, value: blue } }
        n2: { accepted: { ballot: 1.2, value: red } }
        n3: { accepted: { ballot: 1.2, value: red } }
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 2.1 s, type: propose, node: n1, value: green, slot: 1 }
    show: [votes, packets, ballots]
    skip: 2 s
    hint: You can see the vote of n3. Who already has a majority?
    answers:
      - text: Blue, of the lowest ballot
        expect: blue chosen
        why: Red already has a majority, n2 and n3.
      - text: Red, of the highest ballot
        right: true
        expect: [n1 accepts red, never two values]
    for: 3.2 s
    explain: >
      Ballot 1.2 also asked a majority and found no vote for blue, so blue did not win. Only the vote of the highest
      ballot can be a winner. The label “promised 2.1” showed a promise that was newer than the server’s vote.

  - say: >
      These rules are called Paxos. A proposer starts a ballot, acceptors vote, and learners count the votes. Each
      server has all three roles: run it once more, with n3 down.
    start:
      commands:
        - { at: 0 s, type: crash, node: n3 }
        - { at: 2 s, type: propose, node: n1, value: blue, slot: 1 }
    show: [votes, chosen, packets, ballots]
    skip: 2.1 s
    for: 2.9 s
    expect: [1 promise from n2 to n1, blue chosen, n2 learns blue]
    explain: >
      The servers agreed, although one is down. That is consensus. The messages of phase 1 are called “prepare” and
      “promise”, and “accept” requests a vote in phase 2.
learned: >
  Consensus means that servers agree on one value, such as “blue”, even when some fail. Any two majorities share a
  server, so phase 1 never misses a chosen value.
rules:
  - 'Prepare: a proposer takes a new ballot, and collects the earlier votes.'
  - 'Promise: an acceptor reports its last vote, and refuses lower ballots so that the report stays true.'
  - 'Adopt: after a majority has promised, the proposer takes the vote of the highest ballot, which may have won. If there is none, it takes its own value.'
  - 'Accept: an acceptor votes for that value, unless it has promised a higher ballot.'
  - 'Learn: a value is chosen when a majority has voted for it in one ballot.'
