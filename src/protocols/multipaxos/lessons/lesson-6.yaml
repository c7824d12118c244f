synod: 1
title: A log and the next transaction ID
about: From single decisions to a replicated database.
protocol: multipaxos
nodes: 3
clients: 2
seed: 1
network: { latency: 500 ms }
# Timeouts are long, so that elections and retries happen only when a step asks for them.
config: { electionMin: 5 min, electionMax: 10 min, preVote: false, checkQuorum: false, clientTimeout: 5 min, load: { sessions: 0 } }
steps:
  - say: >
      A database must give each transaction an ID that no other has, so these servers keep a counter together. First
      they need a leader. Right-click n1 and choose “Fire timer”, then “election timeout”.
    point: n1
    hint: >
      “Fire timer” lists the timers that are running. By keyboard, go to n1 with Tab, and open its menu with Shift+F10.
    do:
      - { type: fire, node: n1, timer: election }
    for: 2.2 s
    expect: n1 leads
    explain: That was phase 1 of Paxos, prepare and promise. n1 has a majority of promises and wears the crown.

  - say: >
      The squares are clients. Have c1 begin a transaction: right-click c1, choose “Send a request”, and then “Begin”.
    point: c1
    hint: “Begin” is in the view “Database”, under “Transaction”. By keyboard, press Shift+T.
    do:
      - { type: request, node: c1, request: { type: operate, operation: begin } }
    until: 'c1 answered #1'
    for: 200 ms
    expect: [slot 1 chosen, n1 applies slot 1, n2 applies slot 1, n3 applies slot 1]
    explain: >
      The servers chose the command “begin” for slot 1 of a log, in which each slot is one instance of Paxos. Each then
      applied it to its own counter, and c1 got ID 1.

  - say: Now c2 asks for an ID, which takes another slot. Which messages does n1 need for it?
    point: logs
    commands:
      - { type: request, node: c2, request: { type: operate, operation: begin, server: n1 } }
    hint: What did n2 and n3 promise in the election?
    answers:
      - text: Prepares and accepts, as each slot is a new instance
        expect: [1 prepare sent, 1 accept sent]
        why: Each slot is an instance, but the promises of the election cover all later slots.
      - text: Just the reply, as the leader has the counter itself
        expect: [c2 answered, never 1 accept sent]
        why: If n1 crashed, its successor would give the same ID again. A majority must hold the command first.
      - text: Just accepts, as phase 1 is already done for this slot
        right: true
        expect: [never 1 prepare sent, 1 accept sent, 'c2 answered #2']
    for: 2.2 s
    explain: 'This is Multi-Paxos: phase 1 once for each leader, and then one round trip for each command.'

  - say: On every server, the next ID is 3. At the same moment, c1 asks n2 for an ID, and c2 asks n3. What do they get?
    point: [c1, c2]
    commands:
      - { type: request, node: c1, request: { type: operate, operation: begin, server: n2 } }
      - { type: request, node: c2, request: { type: operate, operation: begin, server: n3 } }
    hint: When may a server change its counter?
    answers:
      - text: They get 3 and 4, in the order that the leader picks
        right: true
        expect: ['a client answered #3', 'a client answered #4']
      - text: They both get 3, each from the counter of its server
        expect: ['c1 answered #3', 'c2 answered #3']
        why: A server does not answer from its own counter. Both requests went to n1 and through the log.
      - text: One gets 3, and the other loses the race for the slot
        expect: ['a client answered #3', 'never a client answered #4']
        why: There is no race. The leader gives each request a slot of its own.
    for: 3.2 s
    expect: [1 request from n2 to n1, 1 request from n3 to n1, exactly 2 slots chosen]
    explain: The log gives the commands an order. Servers that apply the same commands in the same order have the same state.

  - say: c1 has asked again, and the reply with ID 5 is in flight. Lose it by dragging c1 away.
    point: c1
    commands:
      - { type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
    skip: 1.7 s
    hint: >
      Or right-click c1 and choose “Isolate”. By keyboard, go to c1 with Tab and the arrows, and press Enter and then I.
    do:
      - { type: partition, groups: [[n1, n2, n3, c2], [c1]] }
    for: 1 s
    expect: [never c1 answered, 1 response lost]
    explain: c1 cannot tell whether its request or the reply was lost. All it can do is ask again.

  - say: c1 is back, and repeats its request. Which ID does it get?
    point: c1
    commands:
      - { type: partition, groups: [[n1, n2, n3, c1, c2]] }
      - { type: fire, node: c1, timer: ask again 500 }
    hint: Click the request, and compare it with slot 5 of the log.
    answers:
      - text: ID 6, because each request that arrives takes a slot
        expect: 'c1 answered #6'
        why: The request carries the same number as before, so it was recognised and took no slot.
      - text: None, because the servers discard a repeated request
        expect: never c1 answered
        why: Then c1 would never learn its ID. A repeat is not executed again, but it is answered.
      - text: ID 5, because the servers have kept their first reply
        right: true
        expect: 'c1 answered #5'
    until: c1 answered
    for: 200 ms
    expect: [1 response from n2 to c1, nothing chosen]
    explain: >
      Every server remembers each client’s last request and its result, so n2 could answer without a new slot. A
      repeated request takes effect only once.

  - say: c1 wants one more ID. n1 has voted for that in slot 6 and sent its accepts. Drag n1 away before they arrive.
    point: n1
    commands:
      - { type: request, node: c1, request: { type: operate, operation: begin, server: n1 } }
    skip: 700 ms
    hint: Or right-click n1 and choose “Isolate”. By keyboard, press 1 and then I.
    do:
      - { type: partition, groups: [[n1], [n2, n3, c1, c2]] }
    for: 1 s
    expect: [nothing chosen, 2 accepts from n1 lost, never c1 answered]
    explain: >
      The accepts were lost, so n1 alone holds a vote in slot 6. It cannot apply the command, and c1 is still waiting.

  - say: The other two need a new leader. Fire the election timeout of n2.
    point: n2
    hint: Right-click n2 and choose “Fire timer”, then “election timeout”.
    do:
      - { type: fire, node: n2, timer: election }
    for: 2.2 s
    expect: [n2 leads, 1 promise from n3 to n2, never 1 promise from n1 sent, 1 heartbeat from n1 sent after n2 leads]
    explain: Two servers now believe that they lead. Only n2 can get a majority.

  - say: c2 asks the new leader for an ID. Which one does it get?
    point: logs
    commands:
      - { type: request, node: c2, request: { type: operate, operation: begin, server: n2 } }
    hint: Whose promise made the new leader, and what did it report?
    answers:
      - text: ID 7, since n1 has already used slot 6 for c1
        expect: 'c2 answered #7'
        why: Only n1 knows of that vote, and n2 did not hear from n1. Had a promise reported it, c2 would get ID 7.
      - text: ID 1, since each leader starts a count of its own
        expect: 'c2 answered #1'
        why: The counter belongs to the log, not to the leader. n2 has applied slots 1 to 5 too.
      - text: ID 6, since n2 heard of no vote after slot 5
        right: true
        expect: ['c2 answered #6', slot 6 chosen]
    for: 2.2 s
    expect: [slot 6 chosen in ballot 2.2, exactly 1 accept from n2 to n3 sent]
    explain: >
      A new leader first completes every slot that is reported to it, chosen or not, and puts new commands after those.
      Here neither n2 nor n3 had a vote in slot 6, so it was free. Had the promise come from n1, n2 would have completed
      the request of c1 there.

  - say: >
      The network heals, and n1 will hear that slot 6 is chosen. It voted in slot 6 itself, for the request of c1. Does it
      now give c1 ID 6?
    point: [n1, logs]
    commands:
      - { type: partition, groups: [[n1, n2, n3, c1, c2]] }
    hint: Compare the three logs.
    answers:
      - text: Yes, it applies its own vote, now that the slot is chosen
        expect: 'c1 answered #6'
        why: The slot is chosen, but in a later ballot, and another command won it.
      - text: No, it skips the slot, because a vote cannot be replaced
        expect: never n1 applies slot 6
        why: A server that skipped a slot would have a different counter. A vote gives way to what was chosen.
      - text: No, it asks n2 for the slot and applies that command
        right: true
        expect: ['never c1 answered #6', 1 learned to n1, n1 applies slot 6]
    for: 6 s
    expect: 1 query from n1 to n2
    explain: A vote from an older ballot says nothing about what was chosen. n1 applied the command of c2, so no ID was given twice.
