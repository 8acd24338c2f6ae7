package io.replistore.bench.compare;

import static io.replistore.api.kv.ReadConsistency.LINEARIZABLE;
import static io.replistore.api.kv.ReadConsistency.SERIALIZABLE;

import io.replistore.bench.engine.Dataset;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The operation that clients repeat. */
enum Workload {
  PUT("put", (on, caller) -> () -> on.client().put(on.anyKey(), on.value())),
  PUT_TTL(
      "put with a TTL", (on, caller) -> () -> on.client().putWithTtl(on.anyTtlKey(), on.value())),
  CREATE("put of a new key", (on, caller) -> () -> on.client().put(on.newKey(), on.value())),
  CREATE_TTL(
      "put of a new key with a TTL",
      (on, caller) -> () -> on.client().putWithTtl(on.newKey(), on.value())),
  GET("get, linearizable", (on, caller) -> () -> on.client().get(on.anyKey(), LINEARIZABLE)),
  LOCAL_GET("get, serializable", (on, caller) -> () -> on.client().get(on.anyKey(), SERIALIZABLE)),
  RANGE(
      "range of 100, linearizable",
      (on, caller) -> () -> on.client().range(on.anyKey(), LINEARIZABLE)),
  LOCAL_RANGE(
      "range of 100, serializable",
      (on, caller) -> () -> on.client().range(on.anyKey(), SERIALIZABLE)),
  LIST("list of 100 keys", (on, caller) -> () -> on.client().range(on.listedKey(), LINEARIZABLE)),
  SWAP("compare-and-swap", Workload::swap),
  TXN("txn of 10 puts", (on, caller) -> () -> on.client().putAll(on.neighbours(10), on.value())),
  GRANT("lease grant + revoke", (on, caller) -> () -> on.client().revoke(on.client().grant())),
  KEEP_ALIVE("lease keep-alive", Workload::keepAlive),
  LOCK("lock + unlock", (on, caller) -> () -> on.client().lockAndUnlock("bench-" + caller)),
  SHARED_LOCK("one contended lock", (on, caller) -> () -> on.client().lockAndUnlock("shared")),
  COUNTER("counter increment", (on, caller) -> on.client()::increment),
  QUEUE("queue add + take", (on, caller) -> () -> on.client().addAndTake(on.value())),
  WORKER("queue add + 1 consumer", (on, caller) -> () -> on.client().addForWorker(on.value(), 1)),
  WORKERS(
      "queue add + 16 consumers", (on, caller) -> () -> on.client().addForWorker(on.value(), 16)),
  /** Puts during a failover: the maximum latency is how long writes were unavailable. */
  FAIL_OVER("put, while the leader is killed", PUT.preparation),
  /** From opening a target to its first write; measured by {@link Restarts}. */
  RESTART("open again, and put", PUT.preparation),
  FAN_OUT("put delivered to all watchers", (on, caller) -> on::notifyWatchers),
  ASYNC_PUT(
      "put, async", (on, caller) -> async(() -> on.client().putAsync(on.anyKey(), on.value()))),
  ASYNC_GET(
      "get, linearizable, async", (on, caller) -> async(() -> on.client().getAsync(on.anyKey()))),
  ASYNC_KEEP_ALIVE("lease keep-alive, async", Workload::keepAliveAsync);

  /** The locks of {@link #LOCK} with one caller, and of {@link #SHARED_LOCK}. */
  static final List<String> LOCKS = List.of("bench-0", "shared");

  /** One blocking operation. */
  interface Operation {
    void run() throws Exception;
  }

  /** One asynchronous operation. */
  interface AsyncOperation extends Operation {
    CompletableFuture<?> begin();

    @Override
    default void run() throws Exception {
      begin().get();
    }
  }

  private interface Preparation {
    Operation prepare(Stage stage, int caller) throws Exception;
  }

  private final String title;
  private final Preparation preparation;

  Workload(String title, Preparation preparation) {
    this.title = title;
    this.preparation = preparation;
  }

  /** Whether warm-up may use more clients than the measurement, to finish sooner. */
  boolean warmsUpWithMany() {
    return !reopensPerRun() && this != FAN_OUT;
  }

  /** Whether the target is opened again for each run, which then is never warm. */
  boolean reopensPerRun() {
    return this == FAIL_OVER || this == RESTART;
  }

  String title() {
    return title;
  }

  /** The operation that the client with this index repeats. */
  Operation prepare(Stage stage, int caller) throws Exception {
    return preparation.prepare(stage, caller);
  }

  /** Each caller has a key of its own, so that all succeed. */
  private static Operation swap(Stage on, int caller) throws Exception {
    byte[] key = Dataset.keyBytes(caller);
    long[] revision = {on.client().put(key, on.value())};
    return () -> revision[0] = on.client().swap(key, revision[0], on.value());
  }

  private static Operation async(AsyncOperation operation) {
    return operation;
  }

  private static Operation keepAliveAsync(Stage on, int caller) throws Exception {
    long lease = on.client().grant();
    return async(() -> on.client().keepAliveAsync(lease));
  }

  private static Operation keepAlive(Stage on, int caller) throws Exception {
    long lease = on.client().grant();
    return () -> on.client().keepAlive(lease);
  }
}
