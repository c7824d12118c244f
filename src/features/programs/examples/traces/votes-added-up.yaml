synod: 1
title: Votes of different ballots do not add up
about: >
  n1 and n2 vote for red, but in different ballots. n1 hears both votes, and must not learn red, because blue can
  still be chosen.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n1 sends accept to n1
  - n3 prepares 2 for blue with n2, n3
  - n3 sends accept to n3
  - n1 prepares 3 with n1, n2
  - n1 sends accept to n2
  - n1 learns
  - n3 prepares 4 with n1, n3
  - n3 sends accept to n1, n3
