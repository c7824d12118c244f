synod: 1
title: A refusal is neither a promise nor a vote
about: >
  n1 gets one vote and one refusal, and must learn nothing. n2 gets one promise and one refusal, and must not propose.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red with n1, n2
  - n2 prepares 2 for green
  - n3 prepares 3 for blue with n3, n2
  - n1 sends accept to n1, n2
  - n2 prepares 2 with n1, n2
  - n1, n2 talk
