synod: 1
title: Duels
about: Nothing is broken, and still nothing gets decided.
protocol: paxos
nodes: 5
seed: 7
network: { latency: 500 ms }
config: { backoff: false, learnEvery: 60 s }
steps:
  - say: >
      Paxos never chooses two values, but does it always choose one? The proposers in this cluster are impatient: when
      one is overtaken, it tries again at once. Propose red at n1.
    point: n1
    hint: Right-click n1 and choose “Propose a value”. By keyboard, press 1 and then P.
    do:
      - { type: propose, node: n1, value: red }
    for: 750 ms
    expect: 5 nodes promise ballot 1.1
    explain: Everybody has promised ballot 1.1, and the promises are on their way back.

  - say: Before they arrive, propose blue at n5.
    point: [n5, logs]
    hint: Right-click n5 and choose “Propose a value”. By keyboard, press 5 and then P.
    do:
      - { type: propose, node: n5, value: blue }
    for: 400 ms
    expect: [n5 promises ballot 2.5, 1 accept from n1 sent]
    explain: >
      n5 has seen round 1, so it takes ballot 2.5, the second column of the table. Its prepares are now racing the
      accepts of n1.

  - say: The prepares of n5 left a little earlier. What does n3 do with the accept of n1?
    point: [n3, logs]
    hint: In which order do the two messages reach n3, and what does each ask?
    answers:
      - text: It votes for red, as it promised n1 that it would
        expect: n3 accepts red
        why: A promise only rules out lower ballots. It does not reserve a vote for n1.
      - text: It sends a nack, as it has moved on to ballot 2.5
        right: true
        expect: 1 nack from n3 to n1 sent
      - text: It votes for red, having turned down n5 before
        expect: [1 nack from n3 to n5 sent, n3 accepts red]
        why: A promise is not a lock. An acceptor always answers a higher prepare with a new promise.
    for: 500 ms
    expect: [4 nacks to n1 sent, exactly 1 accepted from n1 to n5, n1 promises ballot 3.1]
    explain: >
      The prepare of n5 arrived first, so ballot 1.1 got no vote but that of n1 itself: the other rows say “refused for
      2.5”. No server crashed, and no message was lost.

  - say: n5 is about to get a majority of promises. Will its ballot choose a value?
    point: n5
    hint: Look at all the messages in flight.
    answers:
      - text: Yes, blue, as a majority has promised it to n5
        expect: blue chosen
        why: A promise does not bind an acceptor against higher ballots, and 3.1 arrives before the accepts of n5.
      - text: Yes, red, as n1 has reported its vote for that
        expect: red chosen
        why: n5 does ask for red, but the acceptors look only at its ballot, which 3.1 has overtaken.
      - text: No, the acceptors will have promised 3.1 by then
        right: true
        expect: [nothing chosen, 1 nack to n5 sent]
    for: 800 ms
    expect: [n5 accepts red in ballot 2.5, n3 promises ballot 3.1, 4 nacks to n5 sent]
    explain: >
      n5 asked for red, because n1 had reported that vote, its ring in ballot 1.1. But n1 had already prepared
      ballot 3.1, so the others refused.

  - say: All servers are up, and no message is lost. Where will we be in 15 seconds?
    point: [n1, n5, logs]
    hint: Play the next two ballots through in your head.
    answers:
      - text: Nothing is chosen, since every ballot is cut short
        right: true
        expect: nothing chosen
      - text: Red is chosen, since both now ask for the same value
        expect: red chosen
        why: Acceptors compare ballots, not values. Both do ask for red, and each still overtakes the other.
      - text: Blue is chosen, since n5 has the higher server number
        expect: blue chosen
        why: The server number only orders ballots of the same round, and each proposer takes a new round.
    for: 15 s
    expect: [n5 accepts red, n1 accepts red, n3 promises ballot 33.1, never a check violated]
    explain: >
      Each proposer’s phase 1 ruins the other’s phase 2: this is a duel, shown with a dot for each promise
      and a ring for each vote. Safety means that nothing bad happens, and it holds. Liveness means that something good
      eventually happens, and it does not.

  - say: End the duel. Do whatever you like, and run the cluster until a value is chosen.
    point: [n1, n5]
    hint: A duel takes two. Crash one of them or drag it away, then choose “Run it”.
    do:
      - { type: crash, node: n5 }
    done: chosen
    for: 1 s
    explain: A proposer needs two round trips without a higher ballot in between. Even a failure can provide them.

  - say: >
      Here is the same start on a faster network, where a message takes a fifth of the time. Is there still a duel?
    start:
      network: { latency: 100 ms }
      commands:
        - { at: 0 s, type: propose, node: n1, value: red }
        - { at: 150 ms, type: propose, node: n5, value: blue }
    skip: 230 ms
    point: latency
    hint: What has to happen in which order for a ballot to succeed?
    answers:
      - text: No, a proposer finishes before its rival can react
        expect: [chosen, never two values]
        why: The rival’s messages are five times as fast too.
      - text: Yes, the ballots just overtake each other more often
        right: true
        expect: nothing chosen
      - text: No, the race gets so close that both values win
        expect: two values
        why: No timing can make Paxos choose two values. Speed affects progress, never safety.
    for: 3 s
    expect: n3 promises ballot 30.5
    explain: The order of the messages keeps the duel going, whatever their speed.

  - say: Now we switch on backoff, so an overtaken proposer waits for a random time before it tries again. What happens?
    point: [n1, n5]
    commands:
      - { type: configure, config: { backoff: true } }
    hint: Follow both proposers for two round trips. Look at the votes so far, too.
    answers:
      - text: One of them pauses, and the other gets red chosen
        right: true
        expect: everyone learns red
      - text: n1 backs off, so n5 gets its own blue through
        expect: blue chosen
        why: n5 does finish, but a promise reports a vote for red, so its ballot carries red.
      - text: Each returns with a higher ballot, and the duel resumes
        expect: nothing chosen
        why: While one waits, nothing overtakes the other. It finished before the wait was over.
    for: 3 s
    expect: [red chosen in ballot 32.5, never 1 prepare from n1 sent]
    explain: >
      n1 waited long enough for n5 to finish, which is likely but never certain. If messages can be delayed without
      limit and a server can crash, no safe protocol can guarantee a decision in every run.

  - say: >
      Real systems go further and elect a leader, here n1. At the same moment, one client now sends x = 1 to n2, and
      another sends x = 2 to n3. What happens?
    start:
      protocol: multipaxos
      nodes: 3
      clients: 2
      config: { load: { sessions: 0 } }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n2 } }
        - { at: 3 s, type: request, node: c2, request: { type: operate, operation: put x = 2, server: n3 } }
    skip: 3.2 s
    point: [c1, c2]
    hint: What would a leader have to take over to be of any help?
    answers:
      - text: n2 and n3 each start a ballot for their own client
        expect: [1 prepare from n2 sent, 1 prepare from n3 sent]
        why: A server that knows a leader starts no ballot. It passes the request on.
      - text: Both writes go to n1, which gets each of them chosen
        right: true
        expect: [c1 answered, c2 answered, never 1 prepare sent]
      - text: One write wins, and the one that conflicts is dropped
        expect: [slot 1 chosen, never slot 2 chosen]
        why: The writes do not compete for one decision. Each gets an instance of its own.
    for: 3.5 s
    expect: [slot 2 chosen after slot 1 chosen, never 1 accept from n2 sent, never 1 accept from n3 sent]
    explain: Only the leader proposes, so there is nobody to duel with. It simply puts one write after the other.

  - say: Does everything depend on that one server now? Crash n1 and see.
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    until: leader changes
    for: 1 s
    expect: n3 leads in ballot 2.3
    explain: >
      After a random timeout, another server took over with a higher ballot. The leader provides progress, while ballots
      and majorities provide safety.
