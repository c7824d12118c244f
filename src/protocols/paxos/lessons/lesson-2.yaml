synod: 1
title: Prepare, promise, accept, learn
about: Follow one Paxos decision, message by message.
protocol: paxos
nodes: 5
seed: 1
network: { latency: 500 ms }
config: { learnEvery: 60 s }
steps:
  - say: >
      This is single-decree Paxos: each instance makes one decision, in two phases. From now on, the window also calls a
      server a node. Right-click n1, choose “Propose a value”, and enter red.
    show: [all, no timers, no leaders]
    point: [n1, logs]
    hint: Type red in small letters, and choose “Propose”. By keyboard, press 1 and then P, type red, and press Enter.
    do:
      - { type: propose, node: n1, value: red }
    for: 250 ms
    expect: 4 prepares from n1 sent
    explain: >
      n1 is now a proposer, and its attempt is ballot 1.1, which has a column in the table. The first number is the
      round, which grows with each new attempt, and the second is the server. Phase 1 begins with messages called
      “prepare”.

  - say: >
      The servers that vote are the acceptors. Here, all five are acceptors. What do they do when the prepare arrives?
    point: [n2, n3, n4, n5, logs]
    hint: Click a prepare to read what it asks for.
    answers:
      - text: They vote for red and tell n1 about their vote
        expect: 1 accepted sent
        why: A prepare does not contain red. It contains only the ballot.
      - text: They wait, because another proposer might ask too
        expect: never 1 promise sent
        why: Another proposer can come at any time, so waiting does not help. An acceptor answers at once.
      - text: They answer n1 now, and will vote only later
        right: true
        expect: [4 promises sent, never 1 accepted sent]
    for: 500 ms
    explain: >
      Each acceptor promises to refuse all lower ballots from now on. The promise also reports the acceptor’s last vote,
      and so far there is none. In the table, a promise is pale until it reaches n1.

  - say: >
      n1 has its own promise, and four more are on their way to it. Make two of them get lost. Drag n4 and n5 away, each
      to its own island.
    point: [n4, n5]
    hint: Or right-click each and choose “Isolate”. By keyboard, press 4 and then I, 5 and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3], [n4], [n5]] }
    explain: >
      n4 and n5 are now “cut off”: no message can reach them or leave them. The table says “promised, unheard” for both,
      because their promises will not reach n1. The button “Heal” would repair the network, but leave it broken for now.

  - say: What does n1 do when the promises of n2 and n3 arrive?
    point: [n1, logs]
    hint: Count the promises that n1 will have. What did each of those servers promise?
    answers:
      - text: It announces that a majority has chosen red
        expect: n1 learns red
        why: A promise is not a vote. The other acceptors do not know about red yet.
      - text: It asks all five acceptors to vote for red now
        right: true
        expect: [5 accepts from n1 sent, n1 learns nothing]
      - text: It waits for a promise from n4 or from n5
        expect: never 1 accept sent
        why: n1 is an acceptor too. With its own promise it has three, which is a majority.
    for: 500 ms
    explain: >
      Phase 1 ends when a majority has promised, and since no promise reported a vote, n1 may use its own value. Phase 2
      begins with the message “accept red in ballot 1.1”. The label “accepted” is a message too: it carries the vote of
      n1.

  - say: n1 has voted for red, and its accept messages are on their way. Crash n1 now, at the worst moment.
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: >
      A server saves each promise and vote on its disk, a storage that a crash does not erase. So the vote of n1 still
      counts. The messages that it has already sent are still on their way.

  - say: The accept messages will now reach n2 and n3. What is true just after that?
    point: [n2, n3, logs]
    hint: Count the votes in the table. Then count the votes that each server knows about.
    answers:
      - text: Red is chosen, although no server knows that yet
        right: true
        expect: [red chosen, never a node learns]
      - text: Nothing is chosen until a proposer counts the votes
        expect: nothing chosen
        why: The votes on the disks decide, even if nobody counts them.
      - text: Red is chosen, and n2 and n3 know it when they vote
        expect: n2 and n3 learn red
        why: 'Each of them knows only two votes: its own, and the vote of n1.'
    for: 500 ms
    expect: [n2 accepts red in ballot 1.1, n3 accepts red in ballot 1.1]
    explain: >
      To accept a value means to vote for it. A value is chosen as soon as a majority has accepted it in the same
      ballot. The table says “chosen”, but no server can see the table.

  - say: Each acceptor tells the others about its vote, in a message called “accepted”. Let those messages arrive.
    point: [n2, n3]
    for: 500 ms
    expect: [n2 and n3 learn red, n4 learns nothing, n5 learns nothing]
    explain: >
      n2 and n3 have each counted three votes, so they have learned that red is chosen. A server that counts votes is a
      learner. Here, every server is a proposer, an acceptor and a learner.

  - say: >
      Why is the promise needed? In this new cluster, n1 wants red and has sent prepares for ballot 1.1. Propose blue at
      n5, whose link (its connection) to n1 is cut.
    start: {}
    point: [n5, logs]
    commands:
      - { type: cut, links: [{ from: n1, to: n5 }, { from: n5, to: n1 }] }
      - { type: propose, node: n1, value: red }
    skip: 400 ms
    hint: Right-click n5 and choose “Propose a value”. By keyboard, press 5 and then P.
    do:
      - { type: propose, node: n5, value: blue }
    for: 800 ms
    expect: [1 accept from n1 sent, 3 promises to n5 sent]
    explain: >
      Ballots are compared first by round and then by server, so 1.5 is higher than 1.1, and further right in the table.
      n2, n3 and n4 promised ballot 1.1 first, and then ballot 1.5. A promise is “late” if its proposer already had a
      majority without it.

  - say: n1 got promises from a majority, and has sent “accept red in ballot 1.1”. What do the acceptors answer?
    point: [n2, n3, n4, logs]
    hint: What exactly does an acceptor promise?
    answers:
      - text: They refuse 1.1, because they promised a higher ballot
        right: true
        expect: [3 nacks to n1 sent, never 1 accepted from n3 sent, never 1 nack to n5 sent]
      - text: They vote for red, because they promised n1 first
        expect: 1 accepted from n3 sent
        why: They did not promise to vote for n1. They promised only to refuse ballots lower than 1.1.
      - text: They refuse both ballots, because their promises conflict
        expect: [3 nacks to n1 sent, 1 nack to n5 sent]
        why: The promises do not conflict. An acceptor that refuses all ballots below 1.5 also refuses all below 1.1.
    for: 500 ms
    explain: >
      They refused, because they had promised the higher ballot 1.5: in a wide table, that reads “refused for 1.5”. A
      refusal is a message called “nack”, which has the shape of a thick cross but is not lost. They told n5 that they
      had not voted, so a vote for red now would make that answer false.

  - say: >
      Now the accept messages of n5 are on their way. But n1 started its ballot before n5 did. Which value does n1
      learn?
    point: n1
    hint: Which link is cut, and what has n3 promised?
    answers:
      - text: Blue, which it hears about from the acceptors
        right: true
        expect: everyone learns blue
      - text: Red, which it gets chosen in a higher ballot
        expect: n1 learns red
        why: n1 does start ballot 2.1, but blue is already chosen then.
      - text: Neither, although the others all learn blue
        expect: n1 learns nothing
        why: Acceptors send their votes to everybody, so n1 can count them without n5.
    for: 1 s
    expect: [n1 promises ballot 2.1 after blue chosen, never 1 accepted from n5 to n1]
    explain: >
      n1 counted the votes of n2, n3 and n4 for blue. Paxos guarantees that all servers learn the same value. It does
      not guarantee that the first proposer wins.

  - say: >
      n1 has again started a ballot for red, in instance 1. Make the cluster choose green in that instance. Use another
      server, because n1 would keep green for instance 2.
    start: {}
    point: n1
    commands:
      - { type: propose, node: n1, value: red }
    skip: 200 ms
    hint: Propose green at another server, then run the cluster. To stop n1 from trying again, crash it.
    do:
      - { type: crash, node: n1 }
      - { type: propose, node: n3, value: green }
    done: green chosen in instance 1
    for: 1 s
    explain: >
      As long as nobody has voted, a higher ballot may use its own value. The next lesson shows what happens when
      somebody has already voted.

learned: >
  In phase 1, a majority promises not to vote in any lower ballot. In phase 2, the proposer asks for votes. A value is
  chosen when a majority accepts it in one ballot, even before any server learns that.
