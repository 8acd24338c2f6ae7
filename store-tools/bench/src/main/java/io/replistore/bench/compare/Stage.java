package io.replistore.bench.compare;

import static io.replistore.api.kv.ReadConsistency.LINEARIZABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.replistore.bench.engine.Dataset;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** A target that is open, and the data in it. */
final class Stage implements AutoCloseable {
  private static final int KEYS_PER_TXN_MAX = 100;
  private static final int BYTES_PER_TXN_MAX = 1 << 20;
  private static final int WATCHED = Integer.MAX_VALUE;
  private static final long RECEIVED_SECONDS_MAX = 30;

  private final Target target;
  private final Place place;
  private final Shape shape;
  private final Client client;
  private final byte[] value;
  private volatile CountDownLatch received = new CountDownLatch(0);

  /** Opens a target, and loads whatever data is missing for this shape. */
  Stage(Target target, Place place, Shape shape) throws Exception {
    this(target, target.open(place), place, shape);
  }

  /** The same with a client that is open already. */
  Stage(Target target, Client client, Place place, Shape shape) throws Exception {
    this.target = target;
    this.place = place;
    this.shape = shape;
    this.client = client;
    value = Dataset.valueBytes(shape.keys(), shape.valueBytes());
    if (shape.keys() > 0 && !client.get(Dataset.keyBytes(shape.keys() - 1), LINEARIZABLE)) {
      load();
    }
    for (int i = 0; i < shape.watchers(); i++) {
      client.watch(watchedKey(), () -> received.countDown());
    }
  }

  /** Differs by target, so that an idle target on the same servers receives no events. */
  private byte[] watchedKey() {
    return Dataset.keyBytes(WATCHED - List.of(Target.values()).indexOf(target));
  }

  private void load() throws Exception {
    for (int i = 0; i < shape.leases(); i++) {
      client.grant();
    }
    int step = Math.min(KEYS_PER_TXN_MAX, BYTES_PER_TXN_MAX / shape.valueBytes());
    for (int version = 0; version < shape.versions(); version++) {
      for (int from = 0; from < shape.keys(); from += step) {
        client.putAll(keys(from, step), value);
      }
    }
  }

  private static List<byte[]> keys(int from, int count) {
    return IntStream.range(from, from + count).mapToObj(Dataset::keyBytes).toList();
  }

  Target target() {
    return target;
  }

  Place place() {
    return place;
  }

  Shape shape() {
    return shape;
  }

  Client client() {
    return client;
  }

  byte[] value() {
    return value;
  }

  /** Any existing key. */
  byte[] anyKey() {
    return Dataset.keyBytes(ThreadLocalRandom.current().nextInt(shape.keys()));
  }

  /** One of the keys of {@link Workload#LIST}. */
  byte[] listedKey() {
    return Dataset.keyBytes(0);
  }

  /** A random key that does not exist. */
  byte[] newKey() {
    return ("/new/" + Long.toHexString(ThreadLocalRandom.current().nextLong())).getBytes(UTF_8);
  }

  /** One of as many keys as there are, but apart from those that plain puts write. */
  byte[] anyTtlKey() {
    return Dataset.keyBytes(shape.keys() + ThreadLocalRandom.current().nextInt(shape.keys()));
  }

  /** Some existing, adjacent keys. */
  List<byte[]> neighbours(int count) {
    return keys(ThreadLocalRandom.current().nextInt(shape.keys() - count), count);
  }

  /** Writes the watched key, and waits until all watchers have received the event. */
  void notifyWatchers() throws Exception {
    received = new CountDownLatch(shape.watchers());
    client.put(watchedKey(), value);
    if (!received.await(RECEIVED_SECONDS_MAX, SECONDS)) {
      throw new TimeoutException(received.getCount() + " watchers did not receive the event");
    }
  }

  @Override
  public void close() throws Exception {
    client.close();
  }
}
