package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.replistore.api.kv.ReadConsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * ZooKeeper, through Curator. The last two digits of a key are the name of a node below the others,
 * so that a hundred keys are the children of one. There are no leases for keys, and all watchers of
 * a client count as one on the servers, whose notifications do not include the change.
 */
final class ZooKeeperClient implements Client {
  private static final int ANY_VERSION = -1;

  private final ZooKeeperServers servers;
  private final CuratorFramework client;
  private final Map<Integer, Backlog> backlogs = new ConcurrentHashMap<>();
  private final ExecutorService consumerThreads = Executors.newCachedThreadPool();
  private final String workerQueue = "/queue-" + ProcessHandle.current().pid() + "-";

  /** Creates a client that owns {@code servers}. */
  ZooKeeperClient(ZooKeeperServers servers) throws InterruptedException {
    this.servers = servers;
    client = connect(servers);
  }

  private static CuratorFramework connect(ZooKeeperServers servers) throws InterruptedException {
    ZKClientConfig config = new ZKClientConfig();
    Certificates tls = servers.tls();
    if (tls != null) {
      config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
      config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "ClientCnxnSocketNetty");
      config.setProperty("zookeeper.ssl.keyStore.location", tls.identity().toString());
      config.setProperty("zookeeper.ssl.trustStore.location", tls.ca().toString());
    }
    CuratorFramework client =
        CuratorFrameworkFactory.builder()
            .connectString(String.join(",", servers.addresses()))
            .retryPolicy(new ExponentialBackoffRetry(10, 10, 1_000))
            .zkClientConfig(config)
            .build();
    client.start();
    client.blockUntilConnected();
    return client;
  }

  /** Writes one node as soon as there is a leader, and disconnects. */
  static void putOnce(ZooKeeperServers servers) throws Exception {
    try (CuratorFramework client = connect(servers)) {
      client.create().forPath("/first", new byte[1]);
    }
  }

  private static String parent(byte[] key) {
    return new String(key, 0, key.length - 2, US_ASCII);
  }

  private static String path(byte[] key) {
    return parent(key) + '/' + new String(key, key.length - 2, 2, US_ASCII);
  }

  @Override
  public long put(byte[] key, byte[] value) throws Exception {
    return swap(key, ANY_VERSION, value);
  }

  @Override
  public CompletableFuture<?> putAsync(byte[] key, byte[] value) {
    return inBackground(
        response -> client.setData().inBackground(response).forPath(path(key), value));
  }

  private interface Request {
    void begin(BackgroundCallback response) throws Exception;
  }

  private static CompletableFuture<?> inBackground(Request request) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    try {
      request.begin((client, event) -> {
        if (event.getResultCode() == KeeperException.Code.OK.intValue()) {
          done.complete(true);
        } else {
          done.completeExceptionally(
              KeeperException.create(KeeperException.Code.get(event.getResultCode())));
        }
      });
    } catch (Exception e) {
      done.completeExceptionally(e);
    }
    return done;
  }

  @Override
  public long swap(byte[] key, long revision, byte[] value) throws Exception {
    return client.setData().withVersion((int) revision).forPath(path(key), value).getVersion();
  }

  @Override
  public void putAll(List<byte[]> keys, byte[] value) throws Exception {
    if (client.checkExists().forPath(path(keys.getFirst())) == null) {
      client.create().creatingParentsIfNeeded().forPath(parent(keys.getFirst()));
      commit(keys, path -> client.transactionOp().create().forPath(path, value));
    } else {
      commit(keys, path -> client.transactionOp().setData().forPath(path, value));
    }
  }

  private interface ToOp {
    CuratorOp of(String path) throws Exception;
  }

  private void commit(List<byte[]> keys, ToOp toOp) throws Exception {
    List<CuratorOp> ops = new ArrayList<>();
    for (byte[] key : keys) {
      ops.add(toOp.of(path(key)));
    }
    client.transaction().forOperations(ops);
  }

  @Override
  public boolean get(byte[] key, ReadConsistency consistency) throws Exception {
    sync(key, consistency);
    try {
      return client.getData().forPath(path(key)) != null;
    } catch (NoNodeException e) {
      return false;
    }
  }

  @Override
  public CompletableFuture<?> getAsync(byte[] key) {
    return inBackground(response -> client.sync().inBackground(response).forPath(parent(key)))
        .thenCompose(synced ->
            inBackground(response -> client.getData().inBackground(response).forPath(path(key))));
  }

  @Override
  public int range(byte[] key, ReadConsistency consistency) throws Exception {
    sync(key, consistency);
    List<Op> reads =
        client.getChildren().forPath(parent(key)).stream()
            .map(name -> Op.getData(parent(key) + '/' + name))
            .toList();
    return client.getZookeeperClient().getZooKeeper().multi(reads).size();
  }

  /** A client's requests after a sync are served after that sync. */
  private void sync(byte[] key, ReadConsistency consistency) throws Exception {
    if (consistency == ReadConsistency.LINEARIZABLE) {
      client.sync().forPath(parent(key));
    }
  }

  @Override
  public void watch(byte[] key, Runnable listener) {
    throw new UnsupportedOperationException("watch");
  }

  @Override
  public void watchAlone(byte[] key, Runnable listener) throws Exception {
    Watcher watcher =
        event -> {
          if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
            listener.run();
          }
        };
    client
        .watchers()
        .add()
        .withMode(AddWatchMode.PERSISTENT)
        .usingWatcher(watcher)
        .forPath(path(key));
  }

  @Override
  public long grant() {
    throw new UnsupportedOperationException("grant");
  }

  @Override
  public void keepAlive(long lease) {
    throw new UnsupportedOperationException("keepAlive");
  }

  @Override
  public CompletableFuture<?> keepAliveAsync(long lease) {
    throw new UnsupportedOperationException("keepAlive");
  }

  @Override
  public void revoke(long lease) {
    throw new UnsupportedOperationException("revoke");
  }

  @Override
  public void lockAndUnlock(String name) throws Exception {
    InterProcessMutex lock = new InterProcessMutex(client, "/locks/" + name);
    lock.acquire();
    lock.release();
  }

  @Override
  public void increment() throws Exception {
    DistributedAtomicLong counter =
        new DistributedAtomicLong(client, "/counter", new RetryForever(1));
    if (!counter.increment().succeeded()) {
      throw new IllegalStateException("the increment failed");
    }
  }

  @Override
  public void addAndTake(byte[] item) throws Exception {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, "/queue");
    queue.offer(item);
    queue.take();
  }

  @Override
  public void addForWorker(byte[] item, int consumers) throws Exception {
    SimpleDistributedQueue queue = new SimpleDistributedQueue(client, workerQueue + consumers);
    backlogs.computeIfAbsent(consumers, first -> startConsumers(queue, consumers)).beforeAdd();
    queue.offer(item);
  }

  private Backlog startConsumers(SimpleDistributedQueue queue, int consumers) {
    Backlog backlog = new Backlog(consumers);
    for (int i = 0; i < consumers; i++) {
      var _ =
          consumerThreads.submit(() -> {
            while (true) {
              queue.take();
              backlog.onProcessed();
            }
          });
    }
    return backlog;
  }

  @Override
  public void age(byte[] listed, long count) throws Exception {
    List<String> parents = new ArrayList<>(List.of(parent(listed), "/queue"));
    Workload.LOCKS.forEach(lock -> parents.add("/locks/" + lock));
    for (String parent : parents) {
      client.create().orSetData().creatingParentsIfNeeded().forPath(parent);
    }
    for (List<String> names : Client.agedNames(count)) {
      List<CuratorOp> creates = new ArrayList<>();
      List<CuratorOp> deletes = new ArrayList<>();
      for (String parent : parents) {
        for (String name : names) {
          creates.add(client.transactionOp().create().forPath(parent + '/' + name, new byte[0]));
          deletes.add(client.transactionOp().delete().forPath(parent + '/' + name));
        }
      }
      client.transaction().forOperations(creates);
      client.transaction().forOperations(deletes);
    }
  }

  @Override
  public void killLeader() throws Exception {
    servers.killLeader();
  }

  @Override
  public List<ProcessHandle> processes() {
    return servers.processes();
  }

  @Override
  public void close() throws Exception {
    consumerThreads.shutdownNow();
    client.close();
    servers.close();
  }
}
