import type { StartCluster } from './trial.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';

export const startInline: StartCluster = (header, checks) => new InlineCluster(header, { checks });
