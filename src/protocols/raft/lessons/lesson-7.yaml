synod: 1
title: Raft’s election
about: Terms, votes, and who is allowed to win.
protocol: raft
nodes: 3
clients: 0
seed: 9
network: { latency: 500 ms }
config: { preVote: false, checkQuorum: false }
steps:
  - say: >
      In Raft, every server starts as a follower, and stands for election when its timer runs out. Hurry one along:
      right-click n1 and choose “Fire timer”, then “election timeout”.
    point: n1
    hint: >
      “Fire timer” lists the timers that are running. By keyboard, go to n1 with Tab, and open its menu with Shift+F10.
    do:
      - { type: fire, node: n1, timer: election }
    for: 2.2 s
    expect: n1 leads in term 1
    explain: >
      n1 began term 1, voted for itself, and won the votes of a majority. Terms number the elections, much as ballots do
      in Paxos.

  - say: A follower’s timer lasts 4 to 8 seconds, and no client is writing. Will term 1 last another 10 seconds?
    point: [n2, n3]
    hint: What is the timer meant to detect?
    answers:
      - text: Yes, the timers are restarted before they can run out
        right: true
        expect: never 1 request-vote sent
      - text: No, it expires, and n1 has to win the next one too
        expect: n1 leads in term 2
        why: A term has no fixed length. It lasts until somebody starts another.
      - text: No, a follower stands, as n1 has no entries to send
        expect: [1 request-vote sent, never n1 leads]
        why: A leader with nothing to write still sends heartbeats.
    for: 10 s
    expect: [10 heartbeats from n1 to n2, 10 heartbeats from n1 to n3]
    explain: The leader sends a heartbeat every second, and each one restarts the follower’s timer.

  - say: Stop the heartbeats by dragging n1 away.
    point: n1
    hint: Or right-click n1 and choose “Isolate”. By keyboard, press 1 and then I.
    do:
      - { type: partition, groups: [[n1], [n2, n3]] }
    until: leader changes
    for: 1.7 s
    expect: [n3 leads in term 2, never n1 enters term 2]
    explain: A timer ran out, and the other two elected a leader in a later term. n1 still believes that it leads term 1.

  - say: The network heals, and two leaders meet. What happens?
    point: n1
    commands:
      - { type: partition, groups: [[n1, n2, n3]] }
    hint: What does each leader learn from the other’s messages?
    answers:
      - text: n1 gives way, because its term is the older one
        right: true
        expect: [1 alive from n1 to n3 sent, never 1 request-vote sent]
      - text: n3 gives way, because n1 never stopped leading
        expect: 1 alive from n3 to n1 sent
        why: Seniority counts for nothing. n2 and n3 are in term 2, and refuse messages of term 1.
      - text: Both give way, and a new election settles it
        expect: 1 request-vote sent
        why: Comparing the terms settles it. n3 has no reason to step down.
    for: 3.5 s
    expect: [n1 enters term 2, 2 refuses to n1]
    explain: A server that sees a higher term adopts it and steps down. Messages from a lower term are refused.

  - say: In this fresh cluster, all three timers have run out at the same moment. Who wins term 1?
    start: {}
    point: [n1, n2, n3]
    commands:
      - { type: fire, node: n1, timer: election }
      - { type: fire, node: n2, timer: election }
      - { type: fire, node: n3, timer: election }
    hint: Whose votes can each candidate still get?
    answers:
      - text: Nobody, because every request gets turned down
        right: true
        expect: [never a node leads, 6 refuses sent]
      - text: n3, because the highest number breaks the tie
        expect: n3 leads
        why: Server numbers break no ties in Raft.
      - text: n1, because its requests are the first to arrive
        expect: n1 leads
        why: They do arrive first, but n2 and n3 have already voted for themselves.
      - text: All three, because equal logs earn every vote
        expect: ElectionSafety violated
        why: A log that is up to date is not enough. A server has only one vote in each term.
    for: 1.5 s
    explain: >
      A server has one vote in each term, and each has spent it on itself. After such a split vote, the term has no
      leader.

  - say: Each candidate has drawn a new timeout at random. Watch the rings run down.
    point: [n1, n2, n3]
    until: a node leads in term 2
    for: 700 ms
    expect: [n3 leads in term 2, never 1 request-vote from n1 sent, never 1 request-vote from n2 sent]
    explain: One was ahead of the others and won term 2. Random timeouts make another tie unlikely.

  - say: >
      These servers have logs, in which each entry is marked with the term of the leader that wrote it. n1 has the longest
      log, and stands for election. Does it win?
    start:
      config: { preVote: false, checkQuorum: false, electionMin: 5 min, electionMax: 10 min }
      given:
        n1: { term: 2, log: [1, 1, 1, 1] }
        n2: { term: 2, log: [1, 2] }
        n3: { term: 2, log: [1, 2] }
    point: logs
    commands:
      - { type: fire, node: n1, timer: election }
    hint: A leader makes all logs equal to its own. What would each voter stand to lose?
    answers:
      - text: Yes, four entries are more up to date than two
        expect: n1 leads
        why: Longer does not mean newer. The log of n1 ends in term 1, and the others end in term 2.
      - text: No, its last entry is from too early a term
        right: true
        expect: [2 refuses to n1, never n1 leads]
      - text: Yes, its new term 3 is higher than any other
        expect: n1 leads in term 3
        why: The voters do adopt term 3. But a vote depends on the candidate’s log, not on the term that it stands for.
    for: 1.5 s
    expect: [n2 enters term 3, n3 enters term 3]
    explain: >
      A server refuses a candidate whose log is older than its own. The term of the last entry counts first, and length
      only breaks a tie.

  - say: Get a leader elected, and run the cluster. Watch what becomes of the log of n1.
    point: logs
    hint: Fire the election timeout of n2 or n3, then choose “Run it”.
    do:
      - { type: fire, node: n2, timer: election }
    done: a node leads
    for: 4 s
    explain: >
      A leader overwrites whatever conflicts with its log, on each server that it reaches. That is safe because an entry
      that is committed, Raft’s word for chosen, is on a majority, which will not elect anybody who lacks it.

  - say: Here n2 has just helped n1 win term 1, unknown to n3. Crash n2, and restart it.
    start:
      config: { preVote: false, checkQuorum: false, electionMin: 5 min, electionMax: 10 min }
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 1.1 s, type: partition, groups: [[n1], [n2, n3]] }
    skip: 1.6 s
    point: n2
    hint: Right-click n2 and choose “Crash”. “Restart” then takes its place. By keyboard, press 2, then C, then R.
    do:
      - { type: crash, node: n2 }
      - { type: restart, node: n2 }
    explain: n2 is a follower again. The first entry of n1 never reached it, so its log is as empty as that of n3.

  - say: Now n3 stands for election, also in term 1. Does n2 vote for it?
    point: [n2, n3]
    commands:
      - { type: fire, node: n3, timer: election }
    hint: What does n2 know after its restart?
    answers:
      - text: No, it ignores candidates until it has caught up
        expect: [never 1 refuse from n2 sent, never 1 vote from n2 sent]
        why: A restarted server takes part at once. Its disk holds everything that it needs.
      - text: No, it remembers that it has voted in this term
        right: true
        expect: 1 refuse from n2 to n3
      - text: Yes, its vote for n1 ended when it crashed
        expect: n2 votes for n3
        why: The vote was on its disk, and it holds for the whole term.
    for: 1.2 s
    explain: A server saves its term and its vote before it replies.

  - say: Here is the same moment in a broken Raft, which keeps votes only in memory. How bad is one forgotten vote?
    start:
      mutant: vote-not-saved
      config: { preVote: false, checkQuorum: false, electionMin: 5 min, electionMax: 10 min }
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2], [n3]] }
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 1.1 s, type: partition, groups: [[n1], [n2, n3]] }
        - { at: 1.5 s, type: crash, node: n2 }
        - { at: 1.6 s, type: restart, node: n2 }
        - { at: 1.6 s, type: request, node: n3, request: { type: campaign } }
    skip: 1.8 s
    point: n2
    hint: Count the votes that n3 can get. Who can tell n1?
    answers:
      - text: 'Serious: n3 wins, and n1 still leads the very same term'
        right: true
        expect: [n3 leads in term 1, ElectionSafety violated]
      - text: 'Harmless: n2 refuses, as term 1 already has a leader'
        expect: [1 refuse from n2 sent, never n3 leads]
        why: Neither n2 nor n3 knows that n1 has won.
      - text: 'Mild: n3 wins, and n1 loses office with that vote'
        expect: [n3 leads, never ElectionSafety violated]
        why: Nothing takes a counted vote back. Only a higher term makes n1 step down.
    until: n3 leads
    expect: 1 vote from n2 to n3
    explain: >
      Terms cannot tell these two leaders apart, so they can write different entries that look the same. One vote per
      term is what gives each term at most one leader.
