/** Figure 8 of the Raft paper as clicks in the logs. A click is a server, and a slot or a column of controls. */
const names = ['S1', 'S2', 'S3', 'S4', 'S5'];

export const FIGURE_8_START = {
  protocol: 'raft',
  names,
  given: Object.fromEntries(names.map((name) => [name, { log: [1] }])),
};

/** The clicks that lead to the figure's (a), (b), (c) and (d), with the terms in each log after them. */
export const FIGURE_8_PARTS = [
  { clicks: '1:stand 2:vote 3:vote 2:2', logs: ['12', '12', '1', '1', '1'] },
  { clicks: '1:power 5:stand 3:vote 4:vote', logs: ['12', '12', '1', '1', '13'] },
  { clicks: '5:power 1:power 1:stand 2:vote 3:vote 2:2 3:2', logs: ['124', '12', '12', '1', '13'] },
  { clicks: '1:power 5:power 5:stand 2:vote 4:vote 2:3 3:3 4:3', logs: ['124', '135', '135', '135', '135'] },
];
