synod: 1
title: What a majority is for
about: Split five servers, and find out which side can still decide.
protocol: paxos
nodes: 5
seed: 1
network: { latency: 500 ms }
config: { learnEvery: 2 s }
steps:
  - say: >
      These five servers must agree on a value, even when the network between them breaks. Break it now: drag n5 off
      the island, into the open water.
    point: n5
    hint: Drag until n5 has an island of its own, then let go. By keyboard, press 5 and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3, n4], [n5]] }
    explain: >
      That is a partition. n5 is still running, but no message crosses the water. To the others it looks exactly like a
      crash.

  - say: Give the cluster something to agree on. Right-click n1, choose “Propose a value”, and enter red.
    point: [n1, logs]
    hint: Type red in small letters, and choose “Propose”. By keyboard, press 1 and then P, type red, and press Enter.
    do:
      - { type: propose, node: n1, value: red }
    for: 2.3 s
    expect: ['n1, n2, n3 and n4 learn red', n5 learns nothing]
    explain: >
      The servers voted, and red is chosen: that decision is final. They did not wait for n5, because it might never
      come back. The table has a row per server, and shows four votes.

  - say: Four servers were enough. Now drag n4 onto n5, so that three are on one side and two on the other.
    point: [n4, n5]
    hint: Drop n4 on top of n5. By keyboard, go to n4 with Tab and the arrows, and move it from its menu (Shift+F10).
    do:
      - { type: partition, groups: [[n1, n2, n3], [n4, n5]] }
    explain: Neither side can tell whether the other has crashed or is busy deciding things.

  - say: >
      Each decision is called an instance, and red won instance 1. For instance 2, n4 now proposes blue. What happens?
    point: [n4, logs]
    commands:
      - { type: propose, node: n4, value: blue }
    hint: What does n4 know about the three servers that it cannot reach?
    answers:
      - text: Blue is chosen, since everybody on its island agrees
        expect: blue chosen
        why: n4 and n5 agree, but they cannot know what the other three are deciding.
      - text: Red is chosen again, since that decision was final
        expect: red chosen in instance 2
        why: Red is final in instance 1 only. Each instance is a decision of its own.
      - text: Nothing is chosen, since n4 hears from too few servers
        right: true
        expect: nothing chosen
    for: 5 s
    expect: [n4 promises ballot 2.4, 1 promise from n5 to n4, never 1 accept sent]
    explain: >
      n4 keeps trying, but only n5 answers. A decision needs a majority: more than half of the whole cluster, reachable
      or not. Each try is a column of the table.

  - say: On the other island, n1 proposes green for the same instance. What happens there?
    point: n1
    commands:
      - { type: propose, node: n1, value: green }
    hint: What do the servers on this island know about blue?
    answers:
      - text: Green is chosen, and the small island hears nothing
        right: true
        expect: [green chosen in instance 2, never n4 learns]
      - text: Nothing is chosen while blue is waiting for an answer
        expect: nothing chosen
        why: Nobody on this island has heard of blue, and an unfinished attempt reserves nothing.
      - text: Blue is chosen, because it was proposed first
        expect: blue chosen in instance 2
        why: Asking first gives no rights. The messages of n4 never crossed the water.
    for: 2.3 s
    expect: ['n1, n2 and n3 learn green in instance 2', never 1 prepare from n4 to n1]
    explain: >
      Three of five are a majority. However you split five servers, at most one island has three. In the table, the
      column that decided says “chosen”.

  - say: The network has just healed, and n4 still wants blue. What does n4 end up with in instance 2?
    point: n4
    commands:
      - { type: partition, groups: [[n1, n2, n3, n4, n5]] }
    hint: What is settled about instance 2, and who knows?
    answers:
      - text: Blue, now that it can reach a majority again
        expect: n4 learns blue in instance 2
        why: Green is chosen in instance 2, and no later majority can change that.
      - text: Green, which any server over there can tell it
        right: true
        expect: n4 learns green in instance 2
      - text: Nothing, because it missed the voting
        expect: n4 learns nothing in instance 2
        why: A server need not have voted to learn the result. It can ask.
    until: n4 learns in instance 2
    for: 2 s
    expect:
      - 1 query from n4 to n1
      - n4 learns green in instance 2 after 1 learned from n1 to n4
      - at most 2 promises to n4
      - never 1 accept sent
    explain: >
      There was no new vote. From time to time each server asks another what it has missed, and n1 told n4 about green.
      A decision is final, so the word of one server that knows it is enough.

  - say: 'Here is a fresh cluster. Servers can also crash: right-click n4 and choose “Crash”, then do the same to n5.'
    start: {}
    point: [n4, n5]
    hint: Right-click each and choose “Crash”. By keyboard, press 4 and then C, 5 and then C.
    do:
      - { type: crash, node: n4 }
      - { type: crash, node: n5 }
    explain: A crashed server sends nothing and answers nothing. Nobody is told that it has crashed.

  - say: Now n3 has crashed too, and n1 proposes red. Every server that is still running can talk to n1. Is red chosen?
    point: [n1, n2]
    commands:
      - { type: crash, node: n3 }
      - { type: propose, node: n1, value: red }
    hint: You can see that three servers are down. Can n1?
    answers:
      - text: No, n1 sees that three have crashed and gives up
        expect: [nothing chosen, never 1 prepare from n1 to n2 sent]
        why: n1 sees only silence, which may end at any moment. So it tries again.
      - text: No, n1 asks again and again for a third answer
        right: true
        expect: [nothing chosen, 1 prepare from n1 to n2 sent]
      - text: Yes, two votes are a majority of the running servers
        expect: red chosen
        why: A majority counts all five. For all n1 knows, the other three are alive on another island.
    for: 4.5 s
    explain: >
      A crash and a partition both look like silence, so the cluster would rather stop than risk two decisions. Five
      servers tolerate two failures, but not three.

  - say: n1 has not given up. Repair as little as you can, then run the cluster until a value is chosen.
    point: [n3, n4, n5]
    hint: >
      Right-click any crashed server and choose “Restart”. Then choose “Run it”. By keyboard, press its number, then R,
      then Space.
    do:
      - { type: restart, node: n5 }
    done: chosen
    for: 1 s
    explain: One restart is enough, and it does not matter which server. Any majority will do.

  - say: >
      Would a sixth server help? Here six are split three and three, n1 proposes red, and n6 proposes blue. What is
      chosen?
    start: { nodes: 6 }
    point: [n1, n6]
    commands:
      - { type: partition, groups: [[n1, n2, n3], [n4, n5, n6]] }
      - { type: propose, node: n1, value: red }
      - { type: propose, node: n6, value: blue }
    hint: What each side may do, the other may do too.
    answers:
      - text: Blue, because the highest server number breaks a tie
        expect: [blue chosen, never red chosen]
        why: There is no tie to break. Each side would need a fourth server, whatever its numbers.
      - text: Nothing, because three servers are too few to decide
        right: true
        expect: nothing chosen
      - text: Red and blue, because three servers are enough to decide
        expect: two values
        why: Three are enough out of five. Out of six they are only half, and two halves have no server in common.
    for: 4.5 s
    expect: [2 promises to n6, 1 promise from n3 to n1, never 1 accept sent]
    explain: >
      Six servers need four, so they tolerate two failures, just as five do. That is why clusters usually have an odd
      size.

  - say: >
      Waiting is annoying, so this cluster bends the rule: any two of five may decide. n1 proposes red, and n5 proposes
      blue. What is chosen?
    start: { config: { quorum: { type: counted, phase1: 2, phase2: 2 } } }
    point: [n1, n5]
    commands:
      - { type: partition, groups: [[n1, n2, n3], [n4, n5]] }
      - { type: propose, node: n1, value: red }
      - { type: propose, node: n5, value: blue }
    hint: Take one island at a time, and apply the new rule.
    answers:
      - text: Red and blue, since each island decides for itself
        right: true
        expect: two values
      - text: Red, since the larger island overrules the smaller
        expect: [red chosen, never blue chosen]
        why: The small side cannot see the large one, and two votes are all it needs.
      - text: Nothing, since the two proposals block each other
        expect: nothing chosen
        why: Proposals can get in each other’s way only at a server that hears both. Here none does.
    until: two values chosen
    explain: >
      One decision has two results, like a seat that was sold twice. Groups that may decide, called quorums, must
      overlap. That is what a majority is for.
