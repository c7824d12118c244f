import blocked from './comparisons/blocked.yaml?raw';
import etcdLosesRegion from './comparisons/etcd-loses-region.yaml?raw';
import etcdOrZookeeper from './comparisons/etcd-or-zookeeper.yaml?raw';
import regionFails from './comparisons/region-fails.yaml?raw';
import samePartition from './comparisons/same-partition.yaml?raw';

export const comparisonStories: { readonly [name: string]: string } = {
  'same-partition': samePartition,
  blocked,
  'region-fails': regionFails,
  'etcd-or-zookeeper': etcdOrZookeeper,
  'etcd-loses-region': etcdLosesRegion,
};
