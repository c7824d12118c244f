synod: 1
title: Two of three
about: A lesson that shows one mark at a time.
protocol: paxos
nodes: 3
network: { latency: 100 ms }
learned: Two of three servers are enough to choose a value.
rules:
  - A value needs the votes of a majority.
steps:
  - say: Crash n3.
    show: []
    do:
      - { type: crash, node: n3 }
  - say: n1 proposes red. Does it learn red?
    show: [votes, learned]
    commands:
      - { type: propose, node: n1, value: red }
    answers:
      - { text: It does, right: true, expect: n1 learns red }
      - { text: It does not, expect: n1 learns nothing }
    for: 1 s
