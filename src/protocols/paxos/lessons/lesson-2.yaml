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
      Paxos reaches a decision in two round trips, and we will stop after each message. Right-click n1, choose “Propose
      a value”, and enter red.
    point: [n1, logs]
    hint: Type red in small letters, and choose “Propose”. By keyboard, press 1 and then P, type red, and press Enter.
    do:
      - { type: propose, node: n1, value: red }
    for: 250 ms
    expect: 4 prepares from n1 sent
    explain: >
      n1 is now a proposer, and its attempt is called a ballot. This one is ballot 1.1: round 1 of server 1. It has a
      column in the table, and its first messages say “prepare”.

  - say: The servers that vote are called acceptors, and here all five are. What do they do when the prepare arrives?
    point: [n2, n3, n4, n5, logs]
    hint: Click a prepare to read what it asks for.
    answers:
      - text: They vote for red and tell n1 that they did
        expect: 1 accepted sent
        why: A prepare does not even mention red. It names only the ballot.
      - text: They hold their answer in case a rival turns up
        expect: never 1 promise sent
        why: No wait is long enough to rule out a rival. An acceptor answers at once, and ballots sort out rivals.
      - text: They answer n1 and leave the voting for later
        right: true
        expect: [4 promises sent, never 1 accepted sent]
    for: 500 ms
    explain: >
      Each acceptor promises to refuse all lower ballots from now on. Its promise also reports the last vote that it
      cast, which so far is none. The table shows a promise faintly until n1 has it.

  - say: Four promises are on their way, and n1 already has its own. Lose two of them by dragging n4 and n5 away, each to its own island.
    point: [n4, n5]
    hint: Or right-click each and choose “Isolate”. By keyboard, press 4 and then I, 5 and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3], [n4], [n5]] }
    explain: Only the promises of n2 and n3 can still arrive. The table marks the other two as unheard.

  - say: What does n1 do when those two arrive?
    point: [n1, logs]
    hint: Count the promises that n1 will hold. What has each of those servers agreed to?
    answers:
      - text: It announces that a majority has chosen red
        expect: n1 learns red
        why: A promise is not a vote. The other acceptors have not even heard of red.
      - text: It asks all five acceptors to cast a vote for red
        right: true
        expect: [5 accepts from n1 sent, n1 learns nothing]
      - text: It waits for a promise from n4 or from n5
        expect: never 1 accept sent
        why: n1 is an acceptor too, and its own promise is the third.
    for: 500 ms
    explain: >
      Promises from a majority end phase 1. None of them reported a vote, so n1 is free to use its own value. Phase 2
      begins, in the right half of the column: “accept red in ballot 1.1”.

  - say: n1 has voted for red itself, and its accepts are in flight. Crash n1 now, at the worst moment.
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: Its vote stays on its disk, and the messages that it has sent fly on.

  - say: The accepts are about to reach n2 and n3. Where do things stand just after that?
    point: [n2, n3, logs]
    hint: Count the votes in the table, and then the messages that have arrived.
    answers:
      - text: Red is chosen, although no server has found out
        right: true
        expect: [red chosen, never a node learns]
      - text: Nothing is chosen until a proposer counts the votes
        expect: nothing chosen
        why: The votes on the disks decide, whether or not anybody counts them.
      - text: Red is chosen, and n2 and n3 know it as they vote
        expect: n2 and n3 learn red
        why: Each knows of two votes, its own and that of n1. Neither has heard of the other’s yet.
    for: 500 ms
    expect: [n2 accepts red in ballot 1.1, n3 accepts red in ballot 1.1]
    explain: >
      A value is chosen the moment a majority has accepted it in the same ballot. The table marks the ballot as
      “chosen”, but no server can see that.

  - say: Each acceptor announces its vote with a message called accepted. Let those arrive.
    point: [n2, n3]
    for: 500 ms
    expect: [n2 and n3 learn red, n4 learns nothing, n5 learns nothing]
    explain: >
      n2 and n3 have each counted three votes, so they have learned red, as the last column shows. Counting is the job
      of a learner. Here every server has all three roles.

  - say: >
      What was the promise for? In this fresh cluster, n1 has sent prepares for ballot 1.1, and it wants red. Give it a
      rival that it cannot hear: propose blue at n5.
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
      Ballots compare by round, then by server, so 1.5 is higher than 1.1, and its column stands to the right. n2, n3
      and n4 have answered both prepares: first that of n1, then that of n5.

  - say: n1 got its majority of promises and has sent “accept red in ballot 1.1”. What do the acceptors answer?
    point: [n2, n3, n4, logs]
    hint: What exactly does an acceptor promise?
    answers:
      - text: They refuse 1.1, as they have since promised more
        right: true
        expect: [3 nacks to n1 sent, never 1 accepted from n3 sent, never 1 nack to n5 sent]
      - text: They vote for red, as they gave n1 their promise first
        expect: 1 accepted from n3 sent
        why: They never promised to vote for n1, only to refuse anything lower than 1.1.
      - text: They refuse both ballots, as their promises conflict
        expect: [3 nacks to n1 sent, 1 nack to n5 sent]
        why: The promises do not conflict. Refusing everything below 1.5 also keeps the promise to n1.
    for: 500 ms
    explain: >
      They refused, since they had promised 1.5. Such a refusal is a nack. The acceptors told n5 that they had not voted,
      and their promise keeps an older ballot from changing that behind its back.

  - say: Now the accepts of n5 are in flight. Which value does n1, which asked first, end up with?
    point: n1
    hint: Which link is cut, and what has n3 promised?
    answers:
      - text: Blue, which it hears about from the acceptors
        right: true
        expect: everyone learns blue
      - text: Red, which it pushes through in a higher ballot
        expect: n1 learns red
        why: n1 does start ballot 2.1, but by then blue is chosen.
      - text: Neither, although the others all learn blue
        expect: n1 learns nothing
        why: Acceptors announce their votes to everybody, so n1 can count them without n5.
    for: 1 s
    expect: [n1 promises ballot 2.1 after blue chosen, never 1 accepted from n5 to n1]
    explain: >
      n1 counted the votes of n2, n3 and n4 for blue. Paxos guarantees that everybody learns the same value, not whose
      value that is.

  - say: 'Your turn: n1 is again preparing a ballot for red. Get green chosen instead, any way you like.'
    start: {}
    point: n1
    commands:
      - { type: propose, node: n1, value: red }
    skip: 200 ms
    hint: Propose green at another server, then run the cluster. Crash n1 if it should not fight back.
    do:
      - { type: crash, node: n1 }
      - { type: propose, node: n3, value: green }
    done: green chosen in instance 1
    for: 1 s
    explain: >
      Until somebody votes, a higher ballot can simply take over. The next lesson shows what happens when the rival comes
      later.
