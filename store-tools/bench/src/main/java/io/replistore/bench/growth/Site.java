package io.replistore.bench.growth;

import static io.replistore.bench.growth.Deployment.LONG;
import static io.replistore.bench.growth.Deployment.TIMEOUT;

import io.replistore.api.ReplicatedStore;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** One feature through one interface at one size: what its rows use, and the rows. */
final class Site implements AutoCloseable {
  final Deployment deployment;
  final int size;

  /** The store that is measured. */
  final ReplicatedStore store;

  /** The same data without a client in between, for loading. */
  final ReplicatedStore member;

  final List<Row> rows = new ArrayList<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private int turn;

  Site(Deployment deployment, Feature feature, Via via, int size) throws Exception {
    this.deployment = deployment;
    this.size = size;
    ReplicatedStore root = via == Via.CLIENT ? connect() : deployment.store();
    String namespace = "/" + feature + "/" + via + "/";
    store = feature.usesKeys() ? root : root.namespace(namespace);
    member = feature.usesKeys() ? deployment.store() : deployment.store().namespace(namespace);
    feature.setup.declare(this);
  }

  private ReplicatedStore connect() {
    RemoteStoreConfig.Builder config = RemoteStoreConfig.builder().endpoints(deployment.url());
    return closing(RemoteStore.open(config.sessionTtl(LONG).requestTimeout(TIMEOUT).build()));
  }

  Keys keys() {
    return deployment.keys();
  }

  void row(String name, Row.Call call) {
    rows.add(new Row(name, "", call));
  }

  /** Declares a row whose job needs a cost in proportion to the size. */
  void growing(String name, String excuse, Row.Call call) {
    rows.add(new Row(name, excuse, call));
  }

  /** A number that no earlier call has returned. */
  int next() {
    return ++turn;
  }

  /** Runs {@code action} for each number below {@code count}, so that writes share their syncs. */
  static void inParallel(int count, IntConsumer action) {
    Gatherer<Integer, ?, Integer> run =
        Gatherers.mapConcurrent(
            64,
            i -> {
              action.accept(i);
              return i;
            });
    IntStream.range(0, count).boxed().gather(run).forEach(_ -> {});
  }

  /** Opens as many things as the size. {@code open} returns what closes one after the last row. */
  void openMany(IntFunction<Runnable> open) {
    Runnable[] closers = new Runnable[size];
    inParallel(size, i -> closers[i] = open.apply(i));
    closing(() -> inParallel(size, i -> closers[i].run()));
  }

  /** Waits for {@code count} signals, and returns that number. */
  static long await(Semaphore signals, int count) throws InterruptedException {
    return count * Row.one(signals.tryAcquire(count, TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  /** Closes {@code resource} after the last row. */
  <T extends AutoCloseable> T closing(T resource) {
    resources.push(resource);
    return resource;
  }

  @Override
  public void close() {
    try {
      for (AutoCloseable resource : resources) {
        resource.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
