import type { LossCause } from '#cluster/network/packet.ts';

/** Each phrase follows the word "lost". */
export const lossTexts: { readonly [cause in LossCause]: string } = {
  loss: 'on a link',
  cut: 'at a cut',
  dead: 'at a node that was down',
  corrupt: 'with a wrong checksum',
  queue: 'at a full queue',
  dropped: 'by hand',
  broken: 'with a broken connection',
};
