package io.replistore.bench.compare;

import java.util.List;

/** A system under comparison. */
enum Target {
  MEMORY("Replistore in memory", place -> Replistore.inMemory()),
  ONE("Replistore, 1 member", place -> Replistore.inOneProcess(place, 1)),
  THREE("Replistore, 3 in 1 JVM", place -> Replistore.inOneProcess(place, 3)),
  FIVE("Replistore, 5 in 1 JVM", place -> Replistore.inOneProcess(place, 5)),
  LEADER(
      "Replistore, 3 JVMs, on the leader", place -> Replistore.inThreeProcesses(place, 0, false)),
  BASELINE(
      "baseline, 3 JVMs, on the leader", place -> Replistore.inThreeProcesses(place, 0, false)),
  LEASED(
      "Replistore, 3 JVMs, on the leader, lease reads",
      place -> Replistore.inThreeProcesses(place, 0, true)),
  FOLLOWER(
      "Replistore, 3 JVMs, on a follower", place -> Replistore.inThreeProcesses(place, 1, false)),
  ETCD("etcd + jetcd", place -> new EtcdClient(EtcdServers.etcd(place, 3))),
  ETCD_ONE("etcd + jetcd, 1 member", place -> new EtcdClient(EtcdServers.etcd(place, 1))),
  GATEWAY(
      "Replistore's gateway + jetcd", place -> new EtcdClient(EtcdServers.replistore(place, 3))),
  SHARED_JETCD("jetcd", place -> new EtcdClient(EtcdServers.shared(place))),
  SHARED_REMOTE_STORE(
      "RemoteStore", place -> ReplistoreClient.remote(EtcdServers.shared(place).endpoints(), null)),
  ZOOKEEPER("ZooKeeper + Curator", place -> new ZooKeeperClient(new ZooKeeperServers(place)));

  private interface Opener {
    Client open(Place place) throws Exception;
  }

  private final String title;
  private final Opener opener;

  Target(String title, Opener opener) {
    this.title = title;
    this.opener = opener;
  }

  String title() {
    return title;
  }

  /** Whether the required programs are installed. */
  boolean available() {
    return switch (this) {
      case ETCD, ETCD_ONE -> EtcdServers.binary().isPresent();
      case BASELINE -> Deployment.Kind.BASELINE.isAvailable();
      default -> true;
    };
  }

  /** Changes a Java command so that it runs this target's release. */
  List<String> withClassPath(List<String> command) {
    return this == BASELINE ? Deployment.Kind.BASELINE.withClassPath(command) : command;
  }

  /** Opens a cluster with the data that is at this place, if it keeps any. */
  Client open(Place place) throws Exception {
    return opener.open(place);
  }
}
