synod: 1
title: A decision is restored with its own value
about: >
  n1 has voted for red, learns that blue is chosen, and restarts. It may forget the decision, but must not take its
  vote or a request for it.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n3 prepares 2 for blue with n3, n2
  - n3 sends accept to n3, n2
  - n3 learns
  - n1 learns
  - n1 crashes
  - n1 restarts
  - n1 proposes green
  - all talk
