synod: 1
title: A decision names its value
about: >
  n1 has voted for red, and misses the ballot that chooses blue. If n3 announces the decision, n1 must learn blue, not
  the value of its own vote.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n3 prepares 2 for blue with n3, n2
  - cut n2 -> n1
  - n3 sends accept to n3, n2
  - n3 learns
  - n1 learns
  - n2 learns
