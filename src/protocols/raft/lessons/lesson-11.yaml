synod: 1
title: How Raft replicates and repairs logs
about: One check keeps all logs alike, whatever a crash leaves behind.
protocol: raft
nodes: 3
clients: 1
seed: 9
network: { latency: 500 ms }
# Timeouts are long, so that elections happen only when a step asks for them, and c1 does not ask twice.
config: { electionMin: 5 min, electionMax: 10 min, preVote: false, checkQuorum: false, clientTimeout: 5 min, load: { sessions: 0 } }
commands:
  - { at: 0 s, type: request, node: n1, request: { type: campaign } }
steps:
  - say: >
      n1 leads term 1, and every log begins with its no-op. A leader copies its log to the followers with a message called
      append-entries. Make that harder by dragging n3 away.
    skip: 3.7 s
    point: n3
    hint: Or right-click n3 and choose “Isolate”. By keyboard, press 3 and then I.
    do:
      - { type: partition, groups: [[n1, n2, c1], [n3]] }
    explain: n1 cannot tell whether n3 is slow, cut off or dead, so it will keep trying.

  - say: c1 asks n1 to write x = 1, which becomes entry 2. Who is the first to apply it to the database?
    point: logs
    commands:
      - { type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
    hint: Applying cannot be undone. Who finds out first that this is safe?
    answers:
      - text: n1, as soon as it hears that n2 has stored it
        right: true
        expect: [never n1 applies slot 2 before 1.4 s, n1 applies slot 2 within 1.5 s, n2 applies slot 2 after n1 applies slot 2, c1 answered done]
      - text: n1, as soon as it is in its own log
        expect: n1 applies slot 2 within 900 ms
        why: One copy of three can still be overwritten.
      - text: n2, because its copy is the one that makes a majority
        expect: n2 applies slot 2 within 1.4 s
        why: A follower does not count copies. It waits for the leader’s commit index.
      - text: Nobody, until n3 has a copy too
        expect: never a node applies slot 2
        why: Two of three are enough, so one slow follower delays nothing.
    for: 3.2 s
    explain: >
      n1 counted two copies, raised its commit index to 2, applied the entry and answered c1. n2 applied it later, when a
      message from n1 carried that index.

  - say: >
      These logs are from a worse day: n3 led term 2 and n1 led term 3, and each was cut off with entries that nobody else
      had. Right-click n1 and choose “Fire timer”, then “election timeout”.
    start:
      clients: 0
      given:
        n1: { term: 3, log: [1, 1, 3, 3] }
        n2: { term: 3, log: [1] }
        n3: { term: 2, log: [1, 1, 2, 2, 2, 2] }
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2], [n3]] }
    point: [n1, logs]
    hint: >
      “Fire timer” lists the timers that are running. By keyboard, go to n1 with Tab, and open its menu with Shift+F10.
    do:
      - { type: fire, node: n1, timer: election }
    until: n1 leads in term 4
    for: 200 ms
    expect: n1 accepts entry 5 of term 4
    explain: >
      n1 leads term 4, and has appended a no-op as entry 5. A leader only appends, in a term that is at least as high as
      any in its log, so the terms along a log never fall.

  - say: >
      For each follower, a leader keeps a guess of what to send next, the next index. n1 guesses 5 for n2, which is too
      high, and has sent entry 5 alone. What does n2 do with it?
    point: [n2, logs]
    hint: The message also names the index and term of the entry before.
    answers:
      - text: It rejects it, so n1 tries an earlier index
        right: true
        expect: [1 mismatch from n2 to n1, n2 accepts entry 2 of term 1 after 1 mismatch to n1, n2 accepts entry 5 after 1 mismatch to n1]
      - text: It stores entry 5 and leaves a gap for later
        expect: n2 accepts entry 5 within 500 ms
        why: Multi-Paxos allows gaps. A Raft follower takes an entry only if it holds the one before.
      - text: It puts the entry at the end, as its entry 2
        expect: n2 accepts entry 2 of term 4
        why: An entry has the same index in every log.
    for: 2 s
    explain: >
      n2 had no entry 4 of term 3, so the consistency check failed and n1 went back to entry 2. A Raft log never has a
      gap, and a next index that is too high only costs time.

  - say: n3 is back. Its log is longer than the leader’s, and it does have an entry 4. How are the two logs reconciled?
    point: [n3, logs]
    commands:
      - { type: partition, groups: [[n1, n2, n3]] }
    hint: Compare the terms, column by column.
    answers:
      - text: n3 keeps entries 1 to 4 and takes the rest from n1
        expect: [n3 accepts entry 5 of term 4, never n3 accepts entry 4]
        why: Its entry 4 is from term 2 and that of n1 from term 3, so the check fails there.
      - text: n1 fetches entry 6, so that no write is lost
        expect: n1 accepts entry 6
        why: Entries flow only from the leader. Entry 6 was never committed, so no client relies on it.
      - text: n3 empties its log and copies the leader’s from the start
        expect: n3 accepts entry 1
        why: Entries 1 and 2 match, so they stay.
      - text: n3 loses everything after entry 2 and gets new ones
        right: true
        expect: [1 mismatch from n3 to n1, n3 accepts entry 3 of term 3, n3 accepts entry 5 of term 4, never n3 accepts entry 2]
    until: n3 accepts entry 5 of term 4
    for: 1 s
    explain: >
      n1 went back to the last entry on which they agree. A follower deletes the first entry that conflicts with the
      leader’s, and all that follow it.

  - say: >
      Here n1 has won term 4 again, in a broken Raft whose followers ignore the term of the entry before. Entry 5 is
      on its way to n3. What comes of it?
    start:
      mutant: previous-entry-not-checked
      clients: 0
      given:
        n1: { term: 3, log: [1, 1, 3, 3] }
        n2: { term: 3, log: [1, 1, 3, 3] }
        n3: { term: 2, log: [1, 1, 2, 2, 2, 2] }
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
    skip: 5.2 s
    point: [n3, logs]
    hint: What will n1 conclude from the reply?
    answers:
      - text: n3 is repaired anyway, by the next heartbeat
        expect: n3 accepts entry 3 of term 3
        why: n3 reported success, so n1 sees nothing left to repair.
      - text: n3 still rejects it, as its entry 5 is taken
        expect: 1 mismatch from n3 sent
        why: An entry in the way is overwritten. Only the check of the entry before can reject an append.
      - text: n3 keeps two wrong entries under a right one
        right: true
        expect: [n3 accepts entry 5 of term 4, never n3 accepts entry 3, n3 applies slot 4]
    until: n3 applies slot 4
    expect: LogMatching violated
    explain: >
      n3 even applied its wrong entries. In a correct Raft these logs are impossible, because two logs with the same term
      at an index are identical up to that index. This is log matching, which the check extends from each entry to the next.

  - say: >
      Back in a correct Raft, an old append that holds only entry 1 was delayed, and is about to reach n2. Since then, n2
      has stored entries 1 and 2. What does it do?
    start:
      commands:
        - { at: 0 s, type: partition, groups: [[n1, n2, c1], [n3]] }
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 900 ms, type: link, from: n1, to: n2, settings: { latency: 8 s } }
        - { at: 1.1 s, type: link, from: n1, to: n2, settings: null }
        - { at: 6.2 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
    skip: 8.7 s
    point: [n2, logs]
    hint: c1 has been told that entry 2 is safe. Count its copies.
    answers:
      - text: It cuts its log back to entry 1, to match the message
        expect: n2 saves
        why: That would leave a committed entry on one disk of three.
      - text: It reports success, leaving its log as it is
        right: true
        expect: [1 append-entries to n2, 1 appended from n2 sent, never n2 saves]
      - text: It reports a mismatch, since its log has moved on
        expect: 1 mismatch from n2 sent
        why: The check looks only at what comes before the entries sent, and that matches.
    for: 1 s
    explain: >
      Only a conflict, the same index with another term, makes a follower delete anything. So a next index that is too
      low is harmless as well: the leader merely repeats what the follower has.

  - say: >
      n2 stored x = 1 for n1 in term 1, but its reply is slow, and meanwhile n2 has won term 2. The reply is about to reach
      n1, which has not heard of that election. Does n1 confirm the write?
    start:
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }
        - { at: 3 s, type: link, from: n2, to: n1, settings: { latency: 3 s } }
        - { at: 3 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
        - { at: 5.2 s, type: request, node: n2, request: { type: campaign } }
    skip: 6.5 s
    point: [n1, logs]
    hint: When was the reply written? Could n3 have won instead?
    answers:
      - text: Yes, and every later leader will keep it
        right: true
        expect: [n1 applies slot 2, c1 answered done, never two values]
      - text: No, it steps down on getting the reply
        expect: never c1 answered
        why: The reply is from term 1, so it tells n1 nothing about term 2.
      - text: Yes, although n2 will overwrite it
        expect: [c1 answered done, two values]
        why: n2 has the entry, and a leader never deletes from its own log.
    for: 1.2 s
    expect: never a check violated
    explain: >
      A deposed leader can still finish an entry that a majority stored before moving to the later term. One of that
      majority takes part in every later election, and votes only for a log that has the entry.

  - say: >
      Nobody leads these five servers. Entry 4 of term 2 is on one disk only, while n1 and n2 have entries of term 3.
      Get it committed, any way you like.
    start:
      nodes: 5
      clients: 0
      given:
        n1: { term: 3, log: [1, 1, 3] }
        n2: { term: 3, log: [1, 1, 3, 3] }
        n3: { term: 3, log: [1, 1] }
        n4: { term: 3, log: [1, 1, 2, 2] }
        n5: { term: 3, log: [1] }
    point: logs
    hint: Only a leader spreads entries. Fire the election timeout of the server that has it, then choose “Run it”.
    do:
      - { type: fire, node: n4, timer: election }
    done: entry 4 of term 2 committed
    for: 2 s
    explain: >
      n4 could win without n1 and n2, and either of them could have won instead and erased the entry. An entry is safe to
      apply only if every server that can still be elected holds it, which at the start was true of entries 1 and 2 alone.

  - say: >
      All this relies on disks. x = 1 is committed on n1 and n2, and n2 has just crashed. Right-click n2 and choose “Restart
      without its last save”.
    start:
      commands:
        - { at: 0 s, type: request, node: n1, request: { type: campaign } }
        - { at: 3.2 s, type: partition, groups: [[n1, n2, c1], [n3]] }
        - { at: 3.2 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: n1 } }
        - { at: 4.4 s, type: cut, links: [{ from: n1, to: n2 }] }
        - { at: 5.3 s, type: crash, node: n2 }
        - { at: 5.3 s, type: partition, groups: [[n1, c1], [n2, n3]] }
        - { at: 5.3 s, type: mend }
    skip: 5.4 s
    point: [n2, logs]
    hint: >
      The menu of a crashed server lists the ways to restart it. By keyboard, press 2, then Ctrl+K, and type “without
      its last save”.
    do:
      - { type: restart, node: n2, disk: last-lost }
    explain: The log of n2 is one entry shorter. It looks like any follower that has fallen behind.

  - say: c1 was told that x = 1 is committed, and n1 still has it. Now n3 stands for election. What happens to that write?
    point: [n3, logs]
    commands:
      - { type: fire, node: n3, timer: election }
    hint: Which disk belonged to both majorities?
    answers:
      - text: It is safe, because n2 refuses to vote for n3
        expect: never n3 leads
        why: n2 would have refused with its whole log. Now the two logs are equal.
      - text: It survives, because n3 commits nothing until n1 is back
        expect: [n3 leads, nothing chosen]
        why: A leader needs a majority, and never asks for entries.
      - text: It is lost, because n3 commits another entry there
        right: true
        expect: [n2 votes for n3, entry 2 of term 2 committed, two values]
    until: two values chosen
    explain: >
      Entry 2 is now committed twice, with different contents. A follower may lag as far as it likes, but it must never
      lose an entry that it has acknowledged.
