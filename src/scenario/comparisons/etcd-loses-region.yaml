# Across continents, the election timeout still decides how long a lost region stops the service.
synod: 1
title: etcd on three continents loses one
about: >
  Five etcd servers, with the default timers and with those that its tuning guide suggests for round trips of 220 ms. At
  10 s the leader's region is cut off, and at 20 s it returns and catches up.
compare:
  - { like: etcd, title: 'etcd, 1 s' }
  - { like: etcd, title: 'etcd, 2.2 s', timers: auto }
nodes: 5
clients: 3
regions: three-continents
seed: 1
commands:
  - { at: 10 s, type: cut-off-region, region: leader }
  - { at: 20 s, type: restore-region }
until: 30 s
expect:
  - never two values
  - leader changes
