/** Other names by which a step can call the messages of Paxos. */
export const messageAliases: { readonly [alias: string]: string } = {
  vote: 'accepted',
  'accept-request': 'accept',
  'prepare-ok': 'promise',
  promised: 'promise',
  'accept-ok': 'accepted',
  rejected: 'nack',
  refusal: 'nack',
  reject: 'nack',
  rejection: 'nack',
};
