package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.PutResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.replistore.api.kv.ReadConsistency;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A jetcd client for any etcd-compatible server. */
final class EtcdClient implements Client {
  private static final long LEASE_SECONDS = 3_600;
  private static final long TIMEOUT_SECONDS = 60;

  private final EtcdServers servers;
  private final io.etcd.jetcd.Client client;

  /** For maintenance: on the workload's connections and threads, a backup would queue behind it. */
  private final io.etcd.jetcd.Client operator;

  private final KV kv;

  /** One per caller: to etcd, the callers of one lease are the same holder of a lock. */
  private final Map<Thread, Long> sessions = new ConcurrentHashMap<>();

  /** Creates a client that owns {@code servers}. Requests use jetcd's default round robin. */
  EtcdClient(EtcdServers servers) throws Exception {
    this.servers = servers;

    client = connect(servers.endpoints(), servers.tls());
    operator = connect(servers.endpoints(), servers.tls());
    kv = client.getKVClient();
    await(kv.get(bytes(new byte[1]))); // waits for a leader
  }

  private static io.etcd.jetcd.Client connect(List<String> endpoints, @Nullable Certificates tls)
      throws IOException {
    ClientBuilder builder =
        io.etcd.jetcd.Client.builder().endpoints(endpoints.toArray(String[]::new));
    if (tls != null) {
      File identity = tls.identity().toFile();
      builder
          .authority("localhost")
          .sslContext(ssl -> ssl.trustManager(tls.ca().toFile()).keyManager(identity, identity));
    }
    return builder.build();
  }

  /** Writes one key as soon as there is a leader, and disconnects. */
  static void putOnce(List<String> endpoints) throws Exception {
    try (io.etcd.jetcd.Client client = connect(endpoints, null)) {
      ByteSequence any = bytes(new byte[1]);
      await(client.getKVClient().get(any)); // waits until there is a leader
      await(client.getKVClient().put(any, any));
    }
  }

  /** Waits for a leader, and returns its endpoint. */
  static String leader(EtcdServers servers) throws Exception {
    try (io.etcd.jetcd.Client client = connect(servers.endpoints(), servers.tls())) {
      await(client.getKVClient().get(bytes(new byte[1]))); // waits until there is a leader
      for (String endpoint : servers.endpoints()) {
        StatusResponse status = await(client.getMaintenanceClient().statusMember(endpoint));
        if (status.getHeader().getMemberId() == status.getLeader()) {
          return endpoint;
        }
      }
    }
    throw new IllegalStateException("the cluster has no leader");
  }

  static <T> T await(CompletableFuture<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  private static ByteSequence bytes(byte[] bytes) {
    return ByteSequence.from(bytes);
  }

  @Override
  public long put(byte[] key, byte[] value) throws Exception {
    return await(putAsync(key, value)).getHeader().getRevision();
  }

  @Override
  public CompletableFuture<PutResponse> putAsync(byte[] key, byte[] value) {
    return kv.put(bytes(key), bytes(value));
  }

  @Override
  public void putWithTtl(byte[] key, byte[] value) throws Exception {
    await(kv.put(bytes(key), bytes(value), PutOption.builder().withLeaseId(grant()).build()));
  }

  @Override
  public void putAll(List<byte[]> keys, byte[] value) throws Exception {
    ByteSequence shared = bytes(value);
    await(
        kv.txn()
            .Then(
                keys.stream()
                    .map(key -> Op.put(bytes(key), shared, PutOption.DEFAULT))
                    .toArray(Op[]::new))
            .commit());
  }

  @Override
  public long swap(byte[] key, long revision, byte[] value) throws Exception {
    TxnResponse response =
        await(
            kv.txn()
                .If(new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
                .Then(Op.put(bytes(key), bytes(value), PutOption.DEFAULT))
                .commit());
    if (!response.isSucceeded()) {
      throw new IllegalStateException("compare-and-swap failed, although there is no other writer");
    }
    return response.getHeader().getRevision();
  }

  @Override
  public boolean get(byte[] key, ReadConsistency consistency) throws Exception {
    return await(kv.get(bytes(key), read(consistency).build())).getCount() == 1;
  }

  @Override
  public CompletableFuture<?> getAsync(byte[] key) {
    return kv.get(bytes(key));
  }

  @Override
  public int range(byte[] key, ReadConsistency consistency) throws Exception {
    ByteSequence prefix = bytes(Arrays.copyOf(key, key.length - 2));
    return await(kv.get(prefix, read(consistency).isPrefix(true).build())).getKvs().size();
  }

  private static GetOption.Builder read(ReadConsistency consistency) {
    return GetOption.builder().withSerializable(consistency == ReadConsistency.SERIALIZABLE);
  }

  @Override
  public void watch(byte[] key, Runnable listener) throws Exception {
    CompletableFuture<Boolean> created = new CompletableFuture<>();
    Watch.Listener each =
        Watch.listener(response -> {
          if (response.isCreatedNotify()) {
            created.complete(true);
          }
          response.getEvents().forEach(event -> listener.run());
        });
    WatchOption notified = WatchOption.builder().withCreateNotify(true).build();
    client.getWatchClient().watch(bytes(key), notified, each);
    // Until then, the watcher would miss events.
    await(created);
  }

  @Override
  public long grant() throws Exception {
    return await(client.getLeaseClient().grant(LEASE_SECONDS)).getID();
  }

  @Override
  public void keepAlive(long lease) throws Exception {
    await(keepAliveAsync(lease));
  }

  @Override
  public CompletableFuture<?> keepAliveAsync(long lease) {
    return client.getLeaseClient().keepAliveOnce(lease);
  }

  @Override
  public void revoke(long lease) throws Exception {
    await(client.getLeaseClient().revoke(lease));
  }

  @Override
  public void lockAndUnlock(String name) throws Exception {
    Long session = sessions.get(Thread.currentThread());
    if (session == null) {
      session = grant();
      sessions.put(Thread.currentThread(), session);
    }
    LockResponse held = await(client.getLockClient().lock(bytes(name.getBytes(UTF_8)), session));
    await(client.getLockClient().unlock(held.getKey()));
  }

  @Override
  public void killLeader() throws Exception {
    servers.kill(leader(servers));
  }

  @Override
  public Maintained maintenance() {
    return new EtcdMaintenance(operator, servers);
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.processes();
  }

  @Override
  public void close() throws Exception {
    client.close();
    operator.close();
    servers.close();
  }
}
