/** X is chosen in the last step. Until then, Y can still be chosen too. */
export const DEAD_BALLOT = `synod: 1
title: Ballot 1.1 can get no third vote
protocol: paxos
nodes: 5
trace:
  - n1 prepares 1 for X with n1, n2, n3
  - n5 prepares 2 for Y with n3, n4, n5
  - n1 sends accept to n1, n2, n3
  - n5 sends accept to n4, n5
  - n5 crashes
  - n3 prepares 3 for Z with n1, n2, n3
  - n3 sends accept to n1, n2, n3
`;

export const QUESTION = 'Which value will n3 send?';

export const WITH_QUESTION = `${DEAD_BALLOT}notes:
  - { step: 6, text: '${QUESTION}', answers: [X, Z] }
  - { step: 2, text: Two ballots are open }
  - { step: 7, text: The end }
`;
