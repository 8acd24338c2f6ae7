package io.replistore.bench.compare;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.ReadConsistency;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.client.ClientTls;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A member in this process, together with the rest of its cluster; or a client without data. */
final class ReplistoreClient implements Client {
  private static final Duration LEASE_TTL = Duration.ofHours(1);
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

  private final ReplicatedStore store;
  private final List<? extends AutoCloseable> others;
  private final Map<MemberId, ChildProcess> children;
  private final @Nullable MemberId leader;
  private final Map<Integer, Backlog> backlogs = new ConcurrentHashMap<>();
  private final String workerQueue = "bench-" + ProcessHandle.current().pid() + "-";
  private @Nullable QueueConsumer consumer;
  private @Nullable EtcdGateway gateway;

  /**
   * Creates a client that closes {@code store}, and then the other members.
   *
   * @param children those of the other members that are separate processes
   * @param leader the leader, or null to leave that to the cluster
   */
  ReplistoreClient(
      ReplicatedStore store,
      List<? extends AutoCloseable> others,
      Map<MemberId, ChildProcess> children,
      @Nullable MemberId leader) {
    this.store = store;
    this.others = others;
    this.children = children;
    this.leader = leader;
  }

  /** A {@link RemoteStore} for servers that are already running. */
  static ReplistoreClient remote(List<String> endpoints, @Nullable Certificates tls) {
    RemoteStoreConfig.Builder config = RemoteStoreConfig.builder().endpoints(endpoints);
    if (tls != null) {
      config.tls(ClientTls.pemFiles(tls.identity(), tls.identity(), tls.ca()));
    }
    ReplicatedStore store = RemoteStore.open(config.build());
    store.cluster().awaitReady(Duration.ofMinutes(1));
    return new ReplistoreClient(store, List.of(), Map.of(), null);
  }

  /** Opens a gateway that closes before the store, and waits until the member is ready. */
  void serve(GatewayConfig config) {
    gateway = EtcdGateway.open(store, config);
    store.cluster().awaitReady(Duration.ofMinutes(1));
  }

  @Override
  public void prepare() {
    if (leader != null) {
      Replistore.lead(store, leader);
    }
  }

  @Override
  public long put(byte[] key, byte[] value) {
    return store.kv().put(Bytes.of(key), Bytes.of(value)).revision().value();
  }

  @Override
  public CompletableFuture<?> putAsync(byte[] key, byte[] value) {
    return store.async().kv().put(Bytes.of(key), Bytes.of(value), o -> o);
  }

  @Override
  public void putWithTtl(byte[] key, byte[] value) {
    store.kv().put(Bytes.of(key), Bytes.of(value), o -> o.ttl(LEASE_TTL));
  }

  @Override
  public void putAll(List<byte[]> keys, byte[] value) {
    Bytes shared = Bytes.of(value);
    store
        .txn()
        .then(keys.stream().map(k -> Op.put(Bytes.of(k), shared)).toArray(Op[]::new))
        .commit();
  }

  @Override
  public long swap(byte[] key, long revision, byte[] value) {
    Bytes changed = Bytes.of(key);
    TxnResult result =
        store
            .txn()
            .when(Compare.modRevision(changed).isEqualTo(revision))
            .then(Op.put(changed, Bytes.of(value)))
            .commit();
    if (!result.succeeded()) {
      throw new IllegalStateException("compare-and-swap failed, although there is no other writer");
    }
    return result.revision().value();
  }

  @Override
  public boolean get(byte[] key, ReadConsistency consistency) {
    return store.kv().get(Bytes.of(key), o -> local(consistency) ? o.serializable() : o).exists();
  }

  @Override
  public CompletableFuture<?> getAsync(byte[] key) {
    return store.async().kv().get(Bytes.of(key), o -> o);
  }

  @Override
  public int range(byte[] key, ReadConsistency consistency) {
    return store
        .kv()
        .range(
            KeyRange.prefix(Bytes.of(key).slice(0, key.length - 2)),
            o -> local(consistency) ? o.serializable() : o)
        .keyValues()
        .size();
  }

  private static boolean local(ReadConsistency consistency) {
    return consistency == ReadConsistency.SERIALIZABLE;
  }

  @Override
  public void watch(byte[] key, Runnable listener) {
    store
        .watch()
        .watch(
            KeyRange.single(Bytes.of(key)),
            o -> o,
            signal -> signal.events().forEach(event -> listener.run()));
  }

  @Override
  public long grant() {
    return store.leases().grant(LEASE_TTL).id().value();
  }

  @Override
  public void keepAlive(long lease) {
    store.leases().keepAlive(LeaseId.of(lease));
  }

  @Override
  public CompletableFuture<?> keepAliveAsync(long lease) {
    return store.async().leases().keepAlive(LeaseId.of(lease));
  }

  @Override
  public void revoke(long lease) {
    store.leases().revoke(LeaseId.of(lease));
  }

  @Override
  public void lockAndUnlock(String name) {
    store.coordination().lock(name).lock(LOCK_TIMEOUT).close();
  }

  @Override
  public void increment() {
    store.coordination().counter("bench").incrementAndGet();
  }

  @Override
  public void addAndTake(byte[] item) {
    SharedQueue queue = store.coordination().queue("bench");
    queue.add(Bytes.of(item));
    consumer(queue).take(LOCK_TIMEOUT).orElseThrow().complete();
  }

  @Override
  public void addForWorker(byte[] item, int consumers) throws Exception {
    SharedQueue queue = store.coordination().queue(workerQueue + consumers);
    backlogs.computeIfAbsent(consumers, first -> startWorker(queue, consumers)).beforeAdd();
    queue.add(Bytes.of(item));
  }

  /** The worker ends with the store. */
  private static Backlog startWorker(SharedQueue queue, int consumers) {
    Backlog backlog = new Backlog(consumers);
    QueueWorker _ = queue.worker(claim -> backlog.onProcessed(), o -> o.concurrency(consumers));
    return backlog;
  }

  private synchronized QueueConsumer consumer(SharedQueue queue) {
    if (consumer == null) {
      consumer = queue.consumer();
    }
    return consumer;
  }

  @Override
  public void age(byte[] listed, long count) {
    List<String> prefixes = new ArrayList<>(List.of(Bytes.of(listed).utf8()));
    Workload.LOCKS.forEach(lock -> prefixes.add("/coordination/lock/" + lock + "/"));
    for (String part : List.of("claim/", "item/", "value/")) {
      prefixes.add("/coordination/queue/bench/" + part);
    }
    for (List<String> names : Client.agedNames(count)) {
      commitAll(prefixes, names, key -> Op.put(key, Bytes.empty()));
      commitAll(prefixes, names, Op::delete);
    }
  }

  private void commitAll(List<String> prefixes, List<String> names, Function<Bytes, Op> toOp) {
    List<CompletableFuture<?>> writes = new ArrayList<>();
    for (String prefix : prefixes) {
      Op[] ops = names.stream().map(name -> Bytes.utf8(prefix + name)).map(toOp).toArray(Op[]::new);
      writes.add(store.async().txn(TxnRequest.when().then(ops)));
    }
    writes.forEach(CompletableFuture::join);
  }

  @Override
  public boolean isOnLeader() {
    return store.cluster().leader().equals(Optional.of(store.cluster().self()));
  }

  @Override
  public void killLeader() throws InterruptedException {
    ChildProcess leader = children.get(store.cluster().leader().orElseThrow());
    if (leader == null) {
      throw new UnsupportedOperationException("the leader is in this process");
    }
    leader.kill();
  }

  @Override
  public Maintained maintenance() {
    return new ReplistoreMaintenance(store, children.values());
  }

  @Override
  public List<ProcessHandle> processes() {
    List<ProcessHandle> all = new ArrayList<>(List.of(ProcessHandle.current()));
    children.values().forEach(child -> all.add(child.handle()));
    return all;
  }

  @Override
  public void close() throws Exception {
    if (gateway != null) {
      gateway.close();
    }
    store.close(); // while there is a quorum, which is faster
    for (AutoCloseable other : others) {
      other.close();
    }
  }
}
