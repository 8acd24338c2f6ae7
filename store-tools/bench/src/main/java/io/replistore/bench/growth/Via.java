package io.replistore.bench.growth;

/** An interface through which a program uses the store. */
enum Via {
  MEMBER(1),
  CLIENT(1),
  ETCD(1),
  FOLLOWER(3),
  MEMORY(0),
  SPRING(0);

  /** The size of the cluster behind it; 0 for a store in memory. */
  final int members;

  Via(int members) {
    this.members = members;
  }
}
