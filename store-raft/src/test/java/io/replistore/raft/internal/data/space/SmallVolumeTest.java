package io.replistore.raft.internal.data.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.RaftMember;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.RpcCodec;
import io.replistore.raft.internal.io.MemberEnvironment;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.disk.SpaceReserve;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.internal.io.transport.Connection;
import io.replistore.raft.internal.io.transport.ConnectionListener;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Members with real files, of which "a" reports a small volume. */
class SmallVolumeTest {
  private static final long MIB = 1 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Bytes KEY = Bytes.utf8("key");

  /** The frame type of a {@link PeerCall}. */
  private static final int CALL_WITH_HEADER = 8;

  @TempDir Path root;
  private final InProcessNetwork network = new InProcessNetwork(1);
  private final List<ReplicatedStore> opened = new ArrayList<>();
  private final Random random = new Random(1);
  private volatile long capacity = 32 * MIB;

  /** Whether another program takes all space, also what the member frees. */
  private volatile boolean isFilling;

  private volatile boolean wasOverfilled;

  /** Whether the members reject each other's reports on space, as releases up to 0.4.0 do. */
  private boolean rejectsReports;

  private final AtomicInteger rejectedReports = new AtomicInteger();

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
  }

  @Test
  void overwrites_onlyAFollowerIsSmall_itCompactsAndFreesItsFiles() {
    ReplicatedStore small = open("a", c -> c.peers("a=a:1", "b=b:1"));
    ReplicatedStore large = open("b", c -> c.peers("a=a:1", "b=b:1"));
    large.kv().put("first", "kept");
    makeLeader(large);

    for (int i = 0; i < 8; i++) {
      overwrite(large, 4);
      await().atMost(TIMEOUT).until(() -> small.monitoring().diskFreeBytes().orElse(0) > 6 * MIB);
    }

    assertThat(large.status().compactRevision()).isPresent();
    assertThat(large.status().alarms()).isEmpty();
    assertThat(small.kv().range(KeyRange.prefix("first")).keyValues()).hasSize(1);
  }

  /** Each put needs the follower, whose allowance for entries is 4 MiB at most. */
  @Test
  void smallFollower_behindALeaderThatNeverReports_keepsAcceptingEntries() {
    rejectsReports = true;
    open("a", c -> c.peers("a=a:1", "b=b:1"));
    ReplicatedStore large = open("b", c -> c.peers("a=a:1", "b=b:1"));
    makeLeader(large);

    overwrite(large, 6);

    assertThat(rejectedReports).hasPositiveValue();
  }

  @Test
  void overwrites_explicitRetention_areRejectedUntilACompaction_alsoAfterARestart() {
    UnaryOperator<RaftStoreConfig.Builder> config =
        c -> c.peers("a=a:1").autoCompaction(AutoCompaction.keepFor(Duration.ofDays(1)));
    ReplicatedStore store = open("a", config);
    overwrite(store, 8);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            reserveBytes("a") > 3 * MIB / 2
                && store.status().alarms().contains(Alarm.LOW_DISK_SPACE));
    assertThat(store.cluster().localHealth().healthy()).isTrue();

    isFilling = true;
    awaitFull(store);

    store.close();
    ReplicatedStore restarted = open("a", config);
    awaitFull(restarted);
    assertThat(restarted.status().compactRevision()).isEmpty();

    isFilling = false;
    capacity += 4 * MIB;
    restarted.kv().compact(restarted.kv().delete(KEY).header().revision());
    await()
        .atMost(TIMEOUT)
        .until(() ->
            restarted.monitoring().diskFreeBytes().orElse(0) > 6 * MIB
                && restarted.cluster().localHealth().healthy());
    restarted.kv().put("last", "1");
  }

  @Test
  void largeVolume_justFilledByAnotherProgram_keepsTheHistory() {
    capacity = MIB * MIB;
    ReplicatedStore store = open("a", c -> c.peers("a=a:1"));
    overwrite(store, 2);

    isFilling = true;
    await().atMost(TIMEOUT).until(() -> store.status().alarms().contains(Alarm.LOW_DISK_SPACE));

    assertThat(store.status().compactRevision()).isEmpty();
  }

  /** The state may take 16 MiB, which only the compacted versions make it exceed. */
  @Test
  void restart_betweenACompactionAndItsMerge_keepsTheRemainingHistory() {
    UnaryOperator<RaftStoreConfig.Builder> config = c -> c.peers("a=a:1");
    capacity = MIB * MIB;
    Revision compacted;
    try (ReplicatedStore store = open("a", config)) {
      overwrite(store, 9);
      compacted = store.status().revision();
      overwrite(store, 9);
    }
    capacity = 1_024 * MIB;
    try (ReplicatedStore store = open("a", config)) {
      await().atMost(TIMEOUT).until(() -> Files.exists(root.resolve("a/staging/RATIO")));
      store.kv().compact(compacted);
    }
    File state = root.resolve("a/state").toFile();
    assertThat(tables(state).mapToLong(File::length).sum()).isGreaterThan(16 * MIB);

    capacity = 80 * MIB;
    ReplicatedStore store = open("a", config, _ -> tableBytes());
    overwrite(store, 1);

    assertThat(store.status().compactRevision()).contains(compacted);
  }

  @Test
  void merge_valuesStoredTwice_startsOnceATableFits_andStaysWithinTheVolume() {
    UnaryOperator<RaftStoreConfig.Builder> config = c -> c.peers("a=a:1");
    capacity = MIB * MIB;
    try (ReplicatedStore store = open("a", config)) {
      for (int i = 0; i < 40; i++) {
        // The last batches overwrite the first ones.
        int first = i % 33 * 100;
        Op[] puts =
            IntStream.range(first, first + 100)
                .mapToObj(key -> Op.put(Bytes.utf8("k" + key), bytes(1000)))
                .toArray(Op[]::new);
        store.async(Runnable::run).txn(TxnRequest.when().then(puts)).join();
      }
      store.kv().compact(store.status().revision());
    }
    isFilling = true;
    ReplicatedStore store = open("a", config, _ -> tableBytes());
    await().atMost(TIMEOUT).until(() -> store.status().alarms().contains(Alarm.LOW_DISK_SPACE));
    List<File> tables =
        tables(root.resolve("a/state").toFile()).filter(file -> file.length() > MIB).toList();
    assertThat(tables).isNotEmpty();

    // Less than both tables.
    setFree(6 * MIB);
    await().atMost(TIMEOUT).until(() -> tables.stream().noneMatch(File::exists));
    store.close();

    assertThat(wasOverfilled).isFalse();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void freeBytes_stateOnAnotherDisk_isUnknown() throws IOException {
    RaftStoreConfig config = config("a", c -> c.peers("a=a:1"));
    try (MemberDisk disk = DirectoryDisk.open(config)) {
      assertThat(disk.volume().freeBytes()).isPresent();
    }
    Path state = root.resolve("a/state");
    Files.createSymbolicLink(state, Files.move(state, root.resolve("other")));

    try (MemberDisk disk = DirectoryDisk.open(config)) {
      assertThat(disk.volume().freeBytes()).isEmpty();
    }
  }

  private static void makeLeader(ReplicatedStore store) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          store.cluster().transferLeadership(MemberId.of("b"));
          return store.status().isLeader();
        });
  }

  private NetworkPort openPort(LocalMember local, Network.Acceptor acceptor) {
    return network.open(
        local, rejectsReports ? from -> withoutReports(acceptor.accept(from)) : acceptor);
  }

  private ConnectionListener withoutReports(ConnectionListener real) {
    AtomicReference<Connection> connection = new AtomicReference<>();
    return Proxies.of(
        ConnectionListener.class,
        real,
        (method, args) -> {
          if (args[0] instanceof Connection opened) {
            connection.set(opened);
          } else if (args[0] instanceof Frame frame && isReport(frame)) {
            rejectedReports.incrementAndGet();
            return connection
                .get()
                .send(new Frame(Frame.Kind.REJECTION, 0, frame.id(), new byte[0]));
          }
          return Proxies.call(real, method, args);
        });
  }

  private static boolean isReport(Frame frame) {
    byte[] body = frame.body();
    return frame.kind() == Frame.Kind.REQUEST
        && frame.type() == CALL_WITH_HEADER
        && RpcCodec.decodeRequest(Arrays.copyOfRange(body, MessageHeader.LENGTH, body.length))
            .call()
            .equals(PeerCall.SPACE);
  }

  private void awaitFull(ReplicatedStore store) {
    await().atMost(TIMEOUT).until(() -> store.status().alarms().contains(Alarm.NO_SPACE));
    assertThatThrownBy(() -> overwrite(store, 1))
        .isInstanceOf(NoSpaceException.class)
        .hasMessageContaining("the disk is full");
  }

  private void overwrite(ReplicatedStore store, int mebibytes) {
    for (int i = 0; i < 4 * mebibytes; i++) {
      store.kv().put(KEY, bytes(256 << 10));
    }
  }

  private Bytes bytes(int length) {
    byte[] value = new byte[length];
    random.nextBytes(value);
    return Bytes.of(value);
  }

  /**
   * Without the log and the reserve, whose sizes change in the background. Hard links count once.
   */
  private long tableBytes() {
    return Stream.of("a/state", "a/snapshot")
        .flatMap(part -> tables(root.resolve(part).toFile()))
        .collect(Collectors.toMap(File::getName, File::length, Math::max))
        .values()
        .stream()
        .reduce(0L, Long::sum);
  }

  private static Stream<File> tables(File tree) {
    return tree.getName().endsWith(".sst")
        ? Stream.of(tree)
        : Stream.ofNullable(tree.listFiles()).flatMap(Stream::of).flatMap(SmallVolumeTest::tables);
  }

  private synchronized void setFree(long bytes) {
    isFilling = false;
    capacity += bytes;
  }

  private synchronized long freeBytes(long used) {
    if (isFilling) {
      capacity = used;
    }
    if (used > capacity) {
      wasOverfilled = true;
    }
    return Math.max(0, capacity - used);
  }

  private long reserveBytes(String name) {
    return new SpaceReserve(root.resolve(name)).bytes();
  }

  private RaftStoreConfig config(String name, UnaryOperator<RaftStoreConfig.Builder> options) {
    return options
        .apply(RaftStoreConfig.builder())
        .clusterName("small")
        .self(name, name + ":1")
        .dataDirectory(root.resolve(name))
        .requestTimeout(TIMEOUT)
        .allowPlaintextOutsideLoopback()
        .build();
  }

  private ReplicatedStore open(String name, UnaryOperator<RaftStoreConfig.Builder> options) {
    return open(name, options, volume -> volume.fileBytes() + reserveBytes(name));
  }

  private ReplicatedStore open(
      String name, UnaryOperator<RaftStoreConfig.Builder> options, ToLongFunction<Volume> used) {
    RaftStoreConfig config = config(name, options);
    MemberDisk real = DirectoryDisk.open(config);
    LongSupplier free =
        () -> name.equals("a") ? freeBytes(used.applyAsLong(real.volume())) : MIB * MIB;
    Volume volume =
        Proxies.of(
            Volume.class,
            real.volume(),
            (method, args) ->
                method.getName().equals("freeBytes")
                    ? OptionalLong.of(free.getAsLong())
                    : Proxies.call(real.volume(), method, args));
    MemberDisk disk =
        Proxies.of(
            MemberDisk.class,
            real,
            (method, args) ->
                method.getName().equals("volume") ? volume : Proxies.call(real, method, args));
    ReplicatedStore store =
        RaftMember.open(config, MemberEnvironment.on(disk, this::openPort, new PauseGate()))
            .store();
    opened.add(store);
    await().atMost(TIMEOUT).until(() -> store.monitoring().diskFreeBytes().isPresent());
    return store;
  }
}
