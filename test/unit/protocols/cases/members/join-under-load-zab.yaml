synod: 1
title: join-under-load-zab
about: >
  A distant server keeps up with steady writes, one round trip behind. It has to become a member.
protocol: zab
nodes: 3
clients: 2
seed: 1
network: { latency: 100 ms }
config: { load: { sessions: 2, pause: 10 ms } }
commands:
  - { at: 5 s, type: add, node: n4 }
  - { at: 5 s, type: link, from: n3, to: n4, settings: { latency: 400 ms } }
  - { at: 5 s, type: link, from: n4, to: n3, settings: { latency: 400 ms } }
until: 20 s
expect:
  - n4 joins
