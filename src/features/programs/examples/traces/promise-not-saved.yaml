synod: 1
title: A promise survives a restart
about: >
  n2 promises the second ballot, and restarts. It must still refuse the accept of the first.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n3 prepares 2 for blue with n2, n3
  - n2 crashes
  - n2 restarts
  - n1 sends accept to n1, n2
  - n3 sends accept to n2, n3
