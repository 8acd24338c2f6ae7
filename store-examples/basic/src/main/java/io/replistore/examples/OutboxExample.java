package io.replistore.examples;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.kv.Op;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Three processes drain an outbox through a rolling restart and a {@code kill -9}. Each runs an
 * {@link OutboxInstance}. This process is a learner that adds the items and verifies the result.
 */
public final class OutboxExample {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final List<String> NAMES = List.of("a", "b", "c");

  private final String root;
  private final ReplicatedStore store;
  private final PartitionGroup group;
  private final List<Process> processes = new ArrayList<>();
  private int added;

  private OutboxExample(String root, ReplicatedStore store) {
    this.root = root;
    this.store = store;
    group = store.coordination().partitions("outbox", 12);
  }

  /** Keeps the data in the given directory, which must be empty, and prints who owns how much. */
  public static void main(String[] args) throws IOException, InterruptedException {
    RaftStoreConfig.Builder learner =
        OutboxInstance.config(args[0], "d").join(OutboxInstance.PEERS).neverVotes();
    try (ReplicatedStore store = RaftStore.open(learner.requestTimeout(TIMEOUT).build())) {
      OutboxExample example = new OutboxExample(args[0], store);
      try {
        example.run();
      } finally {
        example.processes.forEach(process -> process.destroyForcibly().onExit().join());
      }
    }
  }

  private void run() throws IOException, InterruptedException {
    for (String name : NAMES) {
      processes.add(start(name));
    }
    store.cluster().awaitReady(TIMEOUT);
    awaitOwners("started", "{a=4, b=4, c=4}");

    for (String name : NAMES) {
      addItems();
      Process old = processes.remove(0);
      old.getOutputStream().close(); // a graceful shutdown
      old.waitFor();
      processes.add(start(name));
      awaitOwners("restarted " + name, "{a=4, b=4, c=4}");
    }

    addItems();
    processes.get(NAMES.indexOf("c")).destroyForcibly(); // kill -9
    awaitOwners("killed c", "{a=6, b=6}");

    await(0L, () -> store.kv().range(KeyRange.prefix("/outbox/")).count());
    verify();
  }

  private Process start(String name) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1", // this and the next option shorten the start
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            OutboxInstance.class.getName(),
            root,
            name)
        .redirectError(Redirect.INHERIT)
        .start();
  }

  /** Adds enough items that the instances are still working during the next step. */
  private void addItems() {
    List<Op> puts = new ArrayList<>();
    while (puts.size() < 100) {
      String order = "order-" + added++;
      puts.add(Op.put("/outbox/" + group.partitionOf(order) + "/" + order, order));
    }
    store.txn().then(puts.toArray(Op[]::new)).commit();
  }

  private void awaitOwners(String step, String expected) throws InterruptedException {
    await(expected, () -> partitionsByOwner().toString());
    System.out.println(step + ": " + expected);
  }

  private Map<String, Long> partitionsByOwner() {
    return group.owners().values().stream()
        .collect(groupingBy(owner -> owner.value().utf8(), TreeMap::new, counting()));
  }

  private static <T> void await(T expected, Supplier<T> actual) throws InterruptedException {
    long begin = System.nanoTime();
    while (!expected.equals(actual.get())) {
      if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
        throw new IllegalStateException("expected " + expected + ", but found " + actual.get());
      }
      Thread.sleep(100);
    }
  }

  /** The version of a key counts its puts, so a second commit of an item would show there. */
  private void verify() {
    List<KeyValue> sent = store.kv().range(KeyRange.prefix("/sent/")).keyValues();
    int lost = added - sent.size();
    long twice = sent.stream().filter(item -> item.version() > 1).count();
    System.out.println(added + " items, lost: " + lost + ", committed twice: " + twice);
    if (lost != 0 || twice != 0) {
      throw new IllegalStateException("the outbox was not drained exactly once");
    }
  }
}
