synod: 1
title: A vote survives a restart
about: >
  n1 and n2 choose red, and n2 restarts. Its next promise must still report that vote.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1, n2
  - n2 crashes
  - n2 restarts
  - n3 prepares 2 for blue with n2, n3
  - n3 sends accept to n2, n3
