synod: 1
title: A promise counts only for its own ballot
about: >
  The promises for the first ballot of n1 are delayed while blue is chosen. They arrive during its next ballot, and
  must not count.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red
  - deliver prepare from n1 to n2, n3
  - n3 prepares 2 for blue with n2, n3
  - n3 sends accept to n2, n3
  - n1 prepares 3
  - deliver promise from n2, n3 to n1
  - all talk
