import blocked from './blocked.yaml?raw';
import etcdLosesRegion from './etcd-loses-region.yaml?raw';
import etcdOrZookeeper from './etcd-or-zookeeper.yaml?raw';
import regionFails from './region-fails.yaml?raw';
import samePartition from './same-partition.yaml?raw';

export const comparisonStories: { readonly [name: string]: string } = {
  'same-partition': samePartition,
  blocked,
  'region-fails': regionFails,
  'etcd-or-zookeeper': etcdOrZookeeper,
  'etcd-loses-region': etcdLosesRegion,
};
