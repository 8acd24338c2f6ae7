package io.replistore.bench.growth;

/** Rows that share their data, with the smaller of their two sizes. */
enum Feature {
  READS(10_000, KeyRows::reads),
  WRITES(10_000, KeyRows::writes),
  WATCHES(10_000, WatchRows::watches),
  LEASES(10_000, KeyRows::leases),
  JETCD(10_000, EtcdRows::keys),
  HISTORY(1_000, KeyRows::history),
  VIEWS(2_000, WatchRows::views),
  TOPICS(1_000, WatchRows::topics),
  CONFIG(500, WatchRows::config),
  LOCKS(100, RecipeRows::locks),
  ELECTIONS(100, RecipeRows::elections),
  QUEUES(1_000, RecipeRows::queues),
  NAMES(300, RecipeRows::names),
  PARTITIONS(100, RecipeRows::partitions),
  JOBS(30, RecipeRows::jobs),
  PROPERTIES(100, SpringRows::properties);

  final int size;
  final Setup setup;

  /** Creates data of the site's size, and declares the rows. */
  interface Setup {
    void declare(Site site) throws Exception;
  }

  Feature(int size, Setup setup) {
    this.size = size;
    this.setup = setup;
  }

  /** Whether the rows use the {@link Keys}, and so also run on a million. */
  boolean usesKeys() {
    return size == READS.size;
  }

  boolean isOffered(Via via) {
    return (this == JETCD) == (via == Via.ETCD) && (this == PROPERTIES) == (via == Via.SPRING);
  }
}
