synod: 1
title: Accepted by three, and not chosen
about: >
  Make three of the five acceptors accept X, and still have Y chosen in the same instance. Propose both, in capitals.
  Proposers retry only when you fire their timers. Pause to act while packets are in flight.
protocol: paxos
nodes: 5
network: { latency: 500 ms }
config:
  # Proposers retry only when the player fires their timers.
  retryAfter: 10 min
  backoffMin: 10 min
  backoffMax: 10 min
until: 5 min
challenge:
  goal: [3 nodes accept X in instance 1, Y chosen in instance 1]
  moves: [propose, partition, crash, restart, drop, fire]
  par: 5
  hint: >
    Spread the votes for X over two ballots. Between them, let one acceptor vote for Y. The last proposer must not hear
    of the later ballot for X.
  explanation: >
    A value is chosen only when a majority accepts it in one ballot. Votes from different ballots do not add up, and a
    proposer adopts the value of the highest ballot that it hears of.
