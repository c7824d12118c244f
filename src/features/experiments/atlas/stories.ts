import blocked from './stories/blocked.yaml?raw';
import etcdLosesRegion from './stories/etcd-loses-region.yaml?raw';
import etcdOrZookeeper from './stories/etcd-or-zookeeper.yaml?raw';
import regionFails from './stories/region-fails.yaml?raw';
import samePartition from './stories/same-partition.yaml?raw';

export const comparisonStories: { readonly [name: string]: string } = {
  'same-partition': samePartition,
  blocked,
  'region-fails': regionFails,
  'etcd-or-zookeeper': etcdOrZookeeper,
  'etcd-loses-region': etcdLosesRegion,
};
