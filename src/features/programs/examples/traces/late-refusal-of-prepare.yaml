synod: 1
title: A late refusal of a prepare does not lower a promise
about: >
  n2 refuses the first ballot, and names the second. When step 5 returns that reply, n1 has promised the third ballot.
  It must still refuse the accept of the second.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red
  - n2 prepares 2 for green with n2, n1
  - deliver prepare from n1 to n2
  - n3 prepares 3 for blue with n3, n1
  - n1 prepares 1 with n2
  - n2 sends accept to n1
