package io.replistore.raft.internal.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.recipes.Proxies;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.MemberEnvironment;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.context.PauseGate;
import io.replistore.raft.internal.disk.DirectoryDisk;
import io.replistore.raft.internal.disk.SpaceReserve;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.transport.inprocess.InProcessNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with real files, of which "a" reports a small volume. */
class SmallVolumeTest {
  private static final long MIB = 1 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("key");

  @TempDir Path root;
  private final InProcessNetwork network = new InProcessNetwork(1);
  private final List<ReplicatedStore> opened = new ArrayList<>();
  private final Random random = new Random(1);
  private volatile long capacity = 32 * MIB;

  /** Whether another program takes all space, also what the member frees. */
  private volatile boolean isFilling;

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
  }

  @Test
  void overwrites_onlyAFollowerIsSmall_itCompactsAndFreesItsFiles() {
    ReplicatedStore small = open("a", c -> c.peers("a=a:1", "b=b:1"));
    ReplicatedStore large = open("b", c -> c.peers("a=a:1", "b=b:1"));
    large.kv().put("first", "kept");
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(
            () -> {
              large.cluster().transferLeadership(MemberId.of("b"));
              return large.status().isLeader();
            });

    for (int i = 0; i < 8; i++) {
      overwrite(large, 4);
      await().atMost(TIMEOUT).until(() -> small.monitoring().diskFreeBytes().orElse(0) > 6 * MIB);
    }

    assertThat(large.status().compactRevision()).isPresent();
    assertThat(large.status().alarms()).isEmpty();
    assertThat(small.kv().range(KeyRange.prefix("first")).keyValues()).hasSize(1);
  }

  @Test
  void overwrites_explicitRetention_areRejectedUntilACompaction_alsoAfterARestart() {
    UnaryOperator<RaftStoreConfig.Builder> config =
        c -> c.peers("a=a:1").autoCompaction(AutoCompaction.keepFor(Duration.ofDays(1)));
    ReplicatedStore store = open("a", config);
    overwrite(store, 8);
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                reserveBytes("a") > 3 * MIB
                    && store.status().alarms().contains(Alarm.LOW_DISK_SPACE));
    assertThat(store.cluster().localHealth().healthy()).isTrue();

    isFilling = true;
    awaitFull(store);

    store.close();
    ReplicatedStore restarted = open("a", config);
    awaitFull(restarted);
    assertThat(restarted.status().compactRevision()).isEmpty();

    isFilling = false;
    capacity += 2 * MIB;
    restarted.kv().compact(restarted.kv().delete(KEY).header().revision());
    await()
        .atMost(TIMEOUT)
        .until(() -> reserveBytes("a") > 0 && restarted.cluster().localHealth().healthy());
    restarted.kv().put("last", "1");
  }

  private void awaitFull(ReplicatedStore store) {
    await().atMost(TIMEOUT).until(() -> store.status().alarms().contains(Alarm.NO_SPACE));
    assertThatThrownBy(() -> overwrite(store, 1))
        .isInstanceOf(NoSpaceException.class)
        .hasMessageContaining("the disk is full");
  }

  private void overwrite(ReplicatedStore store, int mebibytes) {
    byte[] value = new byte[256 << 10];
    for (int i = 0; i < 4 * mebibytes; i++) {
      random.nextBytes(value);
      store.kv().put(KEY, Bytes.of(value));
    }
  }

  private long freeBytes(long used) {
    if (isFilling) {
      capacity = used;
    }
    return Math.max(0, capacity - used);
  }

  private long reserveBytes(String name) {
    return new SpaceReserve(root.resolve(name)).bytes();
  }

  private ReplicatedStore open(String name, UnaryOperator<RaftStoreConfig.Builder> options) {
    RaftStoreConfig config =
        options
            .apply(RaftStoreConfig.builder())
            .clusterName("small")
            .self(name, name + ":1")
            .dataDirectory(root.resolve(name))
            .requestTimeout(TIMEOUT)
            .allowPlaintextOutsideLoopback()
            .build();
    MemberDisk real = DirectoryDisk.open(config);
    LongSupplier free =
        () -> name.equals("a") ? freeBytes(real.fileBytes() + reserveBytes(name)) : MIB * MIB;
    MemberDisk disk =
        Proxies.of(
            MemberDisk.class,
            real,
            (method, args) ->
                method.getName().equals("freeBytes")
                    ? OptionalLong.of(free.getAsLong())
                    : Proxies.call(real, method, args));
    ReplicatedStore store =
        RaftMember.open(config, MemberEnvironment.on(disk, network, new PauseGate())).store();
    opened.add(store);
    await().atMost(TIMEOUT).until(() -> store.monitoring().diskFreeBytes().isPresent());
    return store;
  }
}
