synod: 1
title: A restarted proposer needs a new ballot
about: >
  n1 proposes red, restarts, and is asked for blue. Copies of its old promises arrive, and must not fit its new
  ballot.
protocol: paxos
nodes: 3
trace:
  - n1 prepares 1 for red
  - deliver prepare from n1 to n2, n3
  - duplicate promise from n2, n3 to n1
  - deliver promise from n2, n3 to n1
  - n1 sends accept to n2
  - n1 crashes
  - n1 restarts
  - n1 proposes blue
  - deliver promise from n2, n3 to n1
