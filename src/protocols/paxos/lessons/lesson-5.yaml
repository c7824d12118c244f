synod: 1
title: What the disk is for
about: Three things that a server must never forget.
protocol: paxos
nodes: 5
seed: 1
network: { latency: 500 ms }
config:
  roles: [[proposer, learner], [acceptor], [acceptor], [acceptor], [proposer, learner]]
  learnEvery: 60 s
steps:
  - say: >
      n2, n3 and n4 are the acceptors, and two of them have just chosen red. Now cut their power: crash n2 and n3.
    point: [n2, n3, logs]
    commands:
      - { type: partition, groups: [[n1, n2, n3], [n4, n5]] }
      - { type: propose, node: n1, value: red }
    skip: 2.2 s
    hint: Right-click each and choose “Crash”. By keyboard, press 2 and then C, 3 and then C.
    do:
      - { type: crash, node: n2 }
      - { type: crash, node: n3 }
    explain: Their memory is gone. Their votes in the table are on their disks.

  - say: Restart n3, and drag it over to n5, which has never heard of red.
    point: [n3, n5]
    hint: Right-click n3 and choose “Restart”. By keyboard, press 3, then R, then J.
    do:
      - { type: restart, node: n3 }
      - { type: partition, groups: [[n1, n2], [n3, n4, n5]] }
    explain: n3 is the only link between the majority that chose red and the one that n5 can reach.

  - say: n5 proposes blue. Which value does it learn?
    point: n3
    commands:
      - { type: propose, node: n5, value: blue, slot: 1 }
    hint: What will the promise of n3 say?
    answers:
      - text: Red, as n3 still reports the vote that it once cast
        right: true
        expect: n5 learns red
      - text: Blue, as the votes were lost when both voters crashed
        expect: n5 learns blue
        why: A crash wipes the memory, but the votes were on disk.
      - text: None, as red cannot be confirmed while n2 is down
        expect: n5 learns nothing
        why: >
          n5 need not confirm the old majority. One reported vote makes it ask for red, and n3 and n4 choose that again.
    for: 2.2 s
    expect: red chosen in ballot 1.5
    explain: An acceptor saves its vote before it tells anybody. To the others, a restarted server is just a slow one.

  - say: >
      Back to the power failure, but this time the disk of n3 has died. Right-click n3 and choose “Restart with an erased
      disk”.
    start:
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2, n3], [n4, n5]] }
        - { at: 0 s, type: propose, node: n1, value: red }
        - { at: 2.2 s, type: crash, node: n2 }
        - { at: 2.2 s, type: crash, node: n3 }
        - { at: 2.2 s, type: partition, groups: [[n1, n2], [n3, n4, n5]] }
    skip: 2.3 s
    point: [n3, logs]
    hint: >
      The menu of a crashed server lists the ways to restart it. By keyboard, press 3, then Ctrl+K, and type “erased”.
    do:
      - { type: restart, node: n3, disk: erased }
    explain: >
      n3 has forgotten its vote for red. To the others n3 looks healthy, and from now on it will follow every
      rule.

  - say: Only one of three acceptors has lost its disk. n5 proposes blue. What happens?
    point: [n3, logs]
    commands:
      - { type: propose, node: n5, value: blue, slot: 1 }
    hint: Go through phase 1 from the point of view of n5.
    answers:
      - text: Blue is accepted twice, which makes a second decision
        right: true
        expect: two values
      - text: n5 ends up with red, because one failure is tolerated
        expect: [n5 learns red, never blue chosen]
        why: Paxos tolerates an acceptor that is silent, not one that gives a false report.
      - text: n3 is up, but stays out of a decision that it has missed
        expect: never 1 promise from n3 sent
        why: With an empty disk, n3 cannot know that it has missed anything. It answers like a new server.
    until: two values chosen
    expect: [1 promise from n3 to n5, PromiseTruthful violated]
    explain: >
      The two majorities overlap in n3, which reported that it never voted, so no arrow leads from its vote. A server
      that has lost its disk must not return as if nothing had happened.

  - say: >
      What about promises? n3 has promised ballot 1.5 and cast no vote, while an accept of the older ballot 1.1 crawls
      towards it. Crash n3, and restart it normally.
    start:
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2, n3], [n4, n5]] }
        - { at: 0 s, type: propose, node: n1, value: red }
        - { at: 900 ms, type: link, from: n1, to: n3, settings: { latency: 1.3 s } }
        - { at: 1.1 s, type: link, from: n1, to: n3, settings: null }
        - { at: 1.1 s, type: partition, groups: [[n1, n2, n3, n4, n5]] }
        - { at: 1.1 s, type: cut, links: [{ from: n5, to: n2 }, { from: n2, to: n5 }] }
        - { at: 1.1 s, type: propose, node: n5, value: blue }
    skip: 1.8 s
    point: n3
    hint: Right-click n3 and choose “Crash”. “Restart” then takes its place. By keyboard, press 3, then C, then R.
    do:
      - { type: crash, node: n3 }
      - { type: restart, node: n3 }
    explain: n2 has voted for red, so one more vote would choose it. Yet n5 is about to hear that it is free to ask for blue.

  - say: The old accept for red reaches n3 first. What does n3 do?
    point: [n3, logs]
    hint: What does n3 know after its restart, and who depends on it?
    answers:
      - text: It votes for red, since only votes are kept on disk
        expect: n3 accepts red
        why: Promises are saved too. Otherwise n2 and n3 would choose red, and then n3 and n4 blue.
      - text: It refuses, and will vote in ballot 1.5 when n5 asks
        right: true
        expect: [1 nack from n3 to n1 sent, n3 accepts blue]
      - text: It refuses, and will refuse ballot 1.5 of n5 as well
        expect: [1 nack from n3 to n1 sent, never n3 accepts blue]
        why: A restart does not cancel ballots. n3 has promised 1.5, so it may vote in it.
    for: 900 ms
    expect: [blue chosen, never red chosen]
    explain: >
      The promise was on disk too, so the older ballot was refused. Whatever others may rely on is saved before the
      message leaves.

  - say: >
      That leaves the proposer. n1 crashed in ballot 1.1, after only n2 had accepted red. Restart n1, which can now reach
      n3 and n4.
    start:
      commands:
        - { at: 0 s, type: propose, node: n1, value: red }
        - { at: 1.1 s, type: partition, groups: [[n1, n2], [n3, n4], [n5]] }
        - { at: 1.7 s, type: crash, node: n1 }
        - { at: 2.1 s, type: partition, groups: [[n1, n3, n4], [n2, n5]] }
    skip: 2.2 s
    point: n1
    hint: Right-click n1 and choose “Restart”. By keyboard, press 1 and then R.
    do:
      - { type: restart, node: n1 }
    explain: n1 is back, with whatever it had saved. The vote for red is still on the disk of n2.

  - say: Now n1 proposes blue, in ballot 2.1. n2 still holds red, from the same proposer. What is chosen?
    point: [n1, n2]
    commands:
      - { type: propose, node: n1, value: blue }
    hint: What decides which value a proposer asks for?
    answers:
      - text: Nothing, because ballot 1.1 has to finish first
        expect: nothing chosen
        why: A ballot can be abandoned at any point. The promises for 2.1 ensure that 1.1 gets no second vote.
      - text: Blue, because both promises come without a vote
        right: true
        expect: blue chosen in ballot 2.1
      - text: Red, because a proposer sticks to its value
        expect: red chosen
        why: That holds within one ballot. In a new ballot only the promises count, so n1 need not even remember red.
    for: 2.2 s
    expect: exactly 2 promises to n1
    explain: n1 had saved just one number, its last round, so it could take a new ballot. Anybody can tell that blue is the later vote.

  - say: >
      Is that number really needed? This broken n1 forgot it, reused ballot 1.1, and got blue chosen with late promises
      from before its crash. What happens when n5, which wants green, asks n2 and n3?
    start:
      mutant: ballot-reused-after-restart
      commands:
        - { at: 0 s, type: propose, node: n1, value: red }
        # The promise of n4, and a copy of that of n3, arrive after the restart.
        - { at: 600 ms, type: packet, packet: 7, action: duplicate }
        - { at: 600 ms, type: packet, packet: 8, action: delay, by: 2 s }
        - { at: 600 ms, type: packet, packet: 9, action: delay, by: 2 s }
        - { at: 600 ms, type: cut, links: [{ from: n3, to: n5 }, { from: n4, to: n5 }, { from: n2, to: n5 }] }
        - { at: 1.1 s, type: cut, links: [{ from: n1, to: n3 }, { from: n1, to: n4 }] }
        - { at: 1.7 s, type: crash, node: n1 }
        - { at: 2.1 s, type: partition, groups: [[n1, n3, n4], [n2, n5]] }
        - { at: 2.1 s, type: mend }
        - { at: 2.2 s, type: restart, node: n1 }
        - { at: 2.3 s, type: propose, node: n1, value: blue }
        - { at: 4.5 s, type: partition, groups: [[n1, n4], [n2, n3, n5]] }
        - { at: 4.5 s, type: propose, node: n5, value: green, slot: 1 }
    skip: 4.7 s
    point: [n2, n3, logs]
    hint: Which rule does n5 apply to the two reports?
    answers:
      - text: n5 has to take blue, the later of the two votes
        expect: [n2 accepts blue, never two values]
        why: Both votes carry ballot 1.1, so nothing tells n5 that blue is the later one.
      - text: n5 can keep green, as the two reports cancel out
        expect: green chosen
        why: Any reported vote rules out the proposer’s own value. n5 must take one of the two.
      - text: n5 can take red, and so overturn the decision
        right: true
        expect: [red chosen, two values]
    until: two values chosen
    expect: red chosen in ballot 1.5
    explain: >
      Ballot 1.1 has two columns, with two values, and n5 picked the wrong one. So three things belong on disk: an
      acceptor’s vote, its promise, and a proposer’s last round.
