synod: 1
title: A promise and a vote are restored apart
about: >
  n1 votes in the first ballot, promises the third, and restarts. It must refuse the second, and report its vote with
  the first. Its next vote, for another value, must survive a restart too.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n2 prepares 2 for green with n2, n3
  - n3 prepares 3 for blue
  - deliver prepare 3 from n3 to n1
  - n1 crashes
  - n1 restarts
  - n2 sends accept to n1
  - n2 prepares 4
  - deliver prepare 4 from n2 to n1
  - n2 prepares 4 with n2, n3
  - n2 sends accept to n1
  - n1 crashes
  - n1 restarts
  - n3 prepares 5 with n1
