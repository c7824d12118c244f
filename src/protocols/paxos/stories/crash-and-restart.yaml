# An acceptor keeps its promises and votes over a crash, because they are on disk before it replies.
synod: 1
title: Crash and restart
about: >
  n2 and n3 crash: one between two steps, the other after it has saved a promise and before it could send it. Two of
  five may be down, so the next value is chosen without them. Both restart with their disks. Select n3 and read its
  log: it saved its promise, although that never arrived anywhere.
protocol: paxos
nodes: 5
seed: 3
network: classroom
commands:
  - { at: 500 ms, type: propose, node: 1, value: before }

  - { at: 6 s, type: crash, node: 2 }

  # Strikes in n3's next step that saves something: here, its promise to n1.
  - { at: 7 s, type: crash, node: 3, point: after-save }
  - { at: 7 s, type: propose, node: 1, value: during }

  - { at: 15 s, type: restart, node: 2 }
  - { at: 16 s, type: restart, node: 3, disk: kept }

  - { at: 20 s, type: propose, node: 2, value: after }
until: 35 s
expect:
  - before chosen within 5 s
  - n3 crashes within 9 s
  - during chosen within 14 s
  - n2 and n3 learn during
  - after chosen in instance 3
