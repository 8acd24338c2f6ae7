package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.error.StorageException;
import io.replistore.history.traffic.Endpoint;
import io.replistore.raft.fault.DiskFaults.Kind;
import io.replistore.raft.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Members in this JVM whose disks fail. A member that cannot write must stop and report the cause.
 */
final class FailingDisks implements FaultCluster {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration SLOW = Duration.ofMillis(1_500);

  private final InProcessCluster cluster;
  private final Path directory;
  private final DiskFaults disks;

  FailingDisks(FaultRun run, Path directory, DiskFaults disks) {
    this.cluster = new InProcessCluster(run, o -> o.directory(directory));
    this.directory = directory;
    this.disks = disks;
  }

  @Override
  public List<Fault> faults() {
    return List.of(
        new Fault("syncs fail at the leader", r -> stop(cluster.leader(r), Kind.SYNC_FAILS)),
        new Fault("syncs fail at one", r -> stop(cluster.any(r), Kind.SYNC_FAILS)),
        new Fault("the disk of the leader is full", r -> stop(cluster.leader(r), Kind.FULL)),
        new Fault("the disk of one is full", r -> stop(cluster.any(r), Kind.FULL)),
        new Fault("syncs are slow at the leader", r -> slowDown(diskOf(cluster.leader(r)))),
        new Fault("syncs are slow at one", r -> slowDown(diskOf(cluster.any(r)))),
        new Fault("syncs are slow everywhere", r -> slowDown(directory)));
  }

  private Path diskOf(TestMember member) {
    return directory.resolve(member.name());
  }

  private void slowDown(Path disk) {
    disks.begin(Kind.SYNC_IS_SLOW, disk, SLOW);
  }

  private void stop(TestMember member, Kind kind) {
    // A member that is receiving a snapshot keeps running, and the transfer is retried.
    member.store().cluster().awaitReady(TIMEOUT);
    disks.begin(kind, diskOf(member));
    await(kind + " at " + member)
        .atMost(TIMEOUT)
        .until(() -> member.store().status().failure().isPresent());
    assertThat(member.store().status().failure()).get().isInstanceOf(StorageException.class);
  }

  @Override
  public List<String> names() {
    return cluster.names();
  }

  @Override
  public Optional<Endpoint> find(String name) {
    return cluster.find(name);
  }

  @Override
  public void heal() {
    disks.end();
    cluster.heal();
  }

  @Override
  public void restartAll() {
    cluster.restartAll();
  }

  @Override
  public void close() {
    disks.end();
    cluster.close();
  }
}
