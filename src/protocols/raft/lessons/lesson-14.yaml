synod: 1
title: Choosing timeouts
about: Too long, too short, too equal, and the one case in which a clock decides safety.
protocol: raft
nodes: 3
clients: 0
seed: 9
network: { latency: 500 ms }
config: { heartbeat: 1 s, electionMin: 10 s, electionMax: 15 s, preVote: false, checkQuorum: false }
steps:
  - say: >
      A round trip takes 1 second here, and n1 sends a heartbeat every second. The election timeout is cautious, between 10
      and 15 seconds. Crash n1.
    start:
      seed: 3
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
    skip: 3.7 s
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    explain: Until there is a new leader, the cluster can commit nothing.

  - say: How long will it be without one?
    point: [n2, n3]
    hint: What tells a follower that its leader has crashed?
    answers:
      - text: About 2 seconds, for one missed heartbeat and a vote
        expect: leader changes within 4 s
        why: Followers do not count heartbeats. They only restart a timer at each one.
      - text: Until the earlier timer ends, and a round trip more
        right: true
        expect: [never 1 request-vote sent before 9.5 s, leader changes within 1 s after 1 request-vote sent]
      - text: Until both timers end, since a majority must agree
        expect: 2 nodes enter term 2 within 400 ms after 1 request-vote sent
        why: One timeout starts the election. The other server votes when it is asked.
    until: leader changes
    for: 700 ms
    explain: Silence is the only sign of a crash. So every crash of a leader costs about one election timeout, which argues for a short one.

  - say: >
      This cluster is eager, with timeouts between 1.2 and 1.8 seconds. One heartbeat to n3 has just been lost, and n1 is
      perfectly healthy. What follows?
    start:
      config: { heartbeat: 1 s, electionMin: 1.2 s, electionMax: 1.8 s, preVote: false, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 4.1 s, type: cut, links: [{ from: n1, to: n3 }] }
        - { at: 4.4 s, type: mend }
    skip: 4.5 s
    point: n3
    hint: How long is the silence between the heartbeats before and after?
    answers:
      - text: Nothing, as the next heartbeat makes up for it
        expect: never 1 request-vote sent
        why: It comes 2 seconds after the last one that arrived, which is too late.
      - text: n3 campaigns, but n1 keeps its term and its crown
        expect: [1 request-vote from n3 sent, never n1 enters term 2]
        why: A higher term deposes any leader that hears of it.
      - text: n3 campaigns, which forces n1 to step down
        right: true
        expect: [1 request-vote from n3 sent, n1 enters term 2]
    for: 2 s
    explain: >
      A timeout cannot tell a dead leader from a lost packet or a short pause. It should span several heartbeats, and ten
      is a common choice.

  - say: >
      Why not find the best timeout and give it to everybody? Here it is exactly 4 seconds on every server, and the leader has
      just crashed. Who leads 15 seconds from now?
    start:
      config: { heartbeat: 1 s, electionMin: 4 s, electionMax: 8 s, preVote: false, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: configure, config: { electionMax: 4 s } }
        - { at: 3.7 s, type: crash, node: n1 }
    skip: 3.8 s
    point: [n2, n3]
    hint: When did each of them hear the last heartbeat?
    answers:
      - text: Nobody, as every term ends in a split vote
        right: true
        expect: [never a node leads, 2 nodes enter term 4]
      - text: n3, as the higher number breaks the tie
        expect: n3 leads
        why: Each has voted for itself before it hears from the other, and a vote is final.
      - text: Either one, after a single split vote
        expect: a node leads in term 3
        why: They restart their timers together, so the second election is a copy of the first.
    for: 15 s
    explain: >
      The timeout must be drawn from a range. The range should be wide compared with the latency, so that one candidate’s
      request usually arrives before the next timer ends.

  - say: >
      Now real numbers: in one data centre, a message takes 1 ms, and timeouts are between 150 and 300 ms. Crash the leader,
      n1, and watch in slow motion.
    start:
      network: { latency: 1 ms }
      config: { heartbeat: 30 ms, electionMin: 150 ms, electionMax: 300 ms, preVote: false, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
    skip: 100 ms
    point: n1
    hint: Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.
    do:
      - { type: crash, node: n1 }
    for: 300 ms
    expect: leader changes
    explain: There was a new leader in under a third of a second. These settings suit this network.

  - say: >
      The same servers, with the same settings, have moved to three continents, and a message takes 200 ms. They have just
      been switched on. What happens?
    start:
      network: { latency: 200 ms }
      config: { heartbeat: 30 ms, electionMin: 150 ms, electionMax: 300 ms, preVote: false, checkQuorum: false }
    point: latency
    hint: A candidate has a timer too. How long does a vote take to come back?
    answers:
      - text: One election follows another, and none is won
        right: true
        expect: [1 vote, 3 nodes enter term 8, never a node leads]
      - text: Late votes give one term two leaders
        expect: ElectionSafety violated
        why: A vote counts only in its own term, however late it is.
      - text: A leader is elected as before, only more slowly
        expect: [a node leads, never ElectionSafety violated]
        why: By the time a vote returns, its candidate has moved on to a later term.
    for: 3 s
    expect: never a check violated
    explain: >
      A round trip takes 400 ms, and no candidate waits that long. Bad timeouts stop progress, but terms and votes keep
      the log safe at any speed.

  - say: Get a leader elected, any way you like. The timers are under “Settings”.
    point: latency
    hint: >
      In “Settings”, scroll down and open “Elections”. Set the longest timeout to 4000 ms and the shortest to 2000 ms,
      then choose “Run it”. On a small screen, that button is under “Task”.
    do:
      - { type: configure, config: { electionMin: 2 s, electionMax: 4 s } }
    done: a node leads
    for: 200 ms
    explain: >
      A candidate wins only if its votes return before it times out again. Over long distances, the algorithm stays the same,
      but even the shortest election timeout should be many round trips.

  - say: Even good timeouts end on a server that is cut off. These are 4 to 8 seconds, and n1 leads. Drag n3 away.
    start:
      config: { heartbeat: 1 s, electionMin: 4 s, electionMax: 8 s, preVote: false, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
    skip: 3.7 s
    point: n3
    hint: Or right-click n3 and choose “Isolate”. By keyboard, press 3 and then I.
    do:
      - { type: partition, groups: [[n1, n2], [n3]] }
    until: n3 enters term 3
    for: 1 s
    expect: never leader changes
    explain: n3 has stood for election twice, and reached term 3. n1 and n2 are still in term 1, and work well.

  - say: The network heals. What does the return of n3 do to the cluster?
    point: [n1, n3]
    commands:
      - { type: partition, groups: [[n1, n2, n3]] }
    hint: n3 will answer the next heartbeat.
    answers:
      - text: n3 goes back to term 1, as the majority is there
        expect: 1 alive from n3 sent within 2 s
        why: A server’s term never falls.
      - text: n1 moves up to term 3 and carries on as leader
        expect: n1 leads in term 3
        why: Only votes make a leader, and n1 has none for term 3.
      - text: n1 steps down, and a new election is needed
        right: true
        expect: [n1 enters term 3, a node leads after 1 request-vote sent]
    until: a node leads
    for: 700 ms
    explain: A server that was of no use while it was away has caused an outage by coming back. Longer timeouts only make that rarer.

  - say: >
      With PreVote, a server that times out first asks whether the others would vote for it. n3 has been cut off for 15
      seconds again, and the network heals. What happens this time?
    start:
      config: { heartbeat: 1 s, electionMin: 4 s, electionMax: 8 s, preVote: true, checkQuorum: false }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3.7 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 18.7 s, type: partition, groups: [[n1, n2, n3]] }
        - { at: 18.7 s, type: fire, node: n3, timer: election }
    skip: 18.8 s
    point: n3
    hint: Its log is as good as theirs. But would a server that hears from a leader want another?
    answers:
      - text: n3 is turned down and follows n1 again
        right: true
        expect: [2 pre-voted to n3, 1 alive from n3 to n1, never 1 request-vote sent]
      - text: n3 gets their approval and wins the next term
        expect: n3 leads
        why: A good log is not enough. A server that has heard from a leader within the shortest timeout says no.
      - text: n3 loses, but its higher term still deposes n1
        expect: [n1 enters term 2, never n3 leads]
        why: Asking changes no term, so n3 is still in term 1.
    for: 3 s
    explain: With PreVote, a term rises only when a majority has lost the leader. The price is one more round trip in every election.

  - say: >
      With a lease, a leader answers reads alone, trusting that nobody is elected for 4 seconds. The clock of n1 runs far too
      slowly, and since it was cut off, n2 has won and changed x from 1 to 2. What does c1 read at n1?
    start:
      clients: 2
      config: { reads: lease, heartbeat: 1 s, electionMin: 4 s, electionMax: 8 s, preVote: false, checkQuorum: true, clientTimeout: 5 min, load: { sessions: 0 } }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 2.2 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
        - { at: 4.5 s, type: fault, node: n1, fault: clock, settings: { rate: 0.2 } }
        - { at: 6.2 s, type: partition, groups: [[n1, c1], [n2, n3, c2]] }
        - { at: 9.6 s, type: fire, node: n2, timer: election }
        - { at: 11 s, type: request, node: c2, request: { type: operate, operation: put x = 2, server: n2 } }
        - { at: 13.2 s, type: request, node: c1, request: { type: operate, operation: get x, server: n1 } }
    skip: 13.3 s
    point: [n1, c1]
    hint: Whose clock measures the lease?
    answers:
      - text: Nothing, because the lease of n1 has run out by now
        expect: never c1 answered
        why: It has for the others. By the clock of n1, less than 2 seconds have passed.
      - text: x = 1, because n1 believes it still leads
        right: true
        expect: [c1 answered 1, never two values]
      - text: x = 2, because safety never depends on clocks
        expect: c1 answered 2
        why: That holds for the log, and this read does not go through it.
    for: 1.2 s
    expect: Linearizability violated
    explain: >
      The log is intact, but the read is stale. Elections use time only to make progress, whereas a lease is correct only
      while the clocks run at nearly the same rate.
