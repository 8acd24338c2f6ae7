package io.replistore.simulator.device;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The kinds of API methods whose calls by the application are observed and can be faulted. */
public enum ApiCall {
  /** Checks locally whether something is still held. It never waits, so it is never late. */
  CHECK(
      "Fenced isHeld",
      "HeldLock isHeld",
      "HeldPermits isHeld",
      "Leadership isHeld",
      "Claim isHeld",
      "Session isAlive",
      "Candidacy leadership"),

  /** Waits for the store. An exception after its success would contradict its contract. */
  REQUEST(
      "KeyValueStore get range stream",
      "AsyncKeyValueStore get range",
      "Leases keepAlive timeToLive timeToLiveWithoutKeys list",
      "AsyncLeases keepAlive timeToLive timeToLiveWithoutKeys",
      "Watches snapshotAndWatch",
      "KeySpace get entries entriesAfter stream",
      "Coordination openSession ephemeralKey",
      "FencedLock lock tryLock lockAsync tryLockAsync",
      "FencedSemaphore acquire tryAcquire acquireAsync tryAcquireAsync",
      "Election leader",
      "QueueConsumer take poll peek",
      "SharedCounter get getAsync compareAndSetAsync",
      "SharedLatch count await",
      "SharedBarrier isHeld await",
      "DoubleBarrier enter leave",
      "ServiceRegistry register discover services"),

  /** Can throw {@code IndeterminateException}, provided that it has proposed a write. */
  WRITE(
      "KeyValueStore put touch delete compact",
      "AsyncKeyValueStore put touch delete compact",
      "Txn commit",
      "AsyncStore txn",
      "Leases grant revoke",
      "AsyncLeases grant revoke",
      "Stm run call",
      "KeySpace put putIfAbsent compareAndSet update delete compareAndDelete",
      "ConfigView change",
      "Leadership proclaim",
      "Claim complete redrive",
      "SharedQueue add",
      "SharedPriorityQueue add",
      "SharedDelayQueue add",
      "SharedCounter updateAndGet compareAndSet",
      "SharedLatch trySetCount",
      "SharedBarrier hold release",
      "Topic publish publishAll"),

  /** Like {@link #WRITE}, but another thread proposes the write. */
  COMBINED_WRITE(
      "SharedCounter addAndGet incrementAndGet decrementAndGet",
      "SharedCounter addAndGetAsync incrementAndGetAsync decrementAndGetAsync",
      "SharedLatch countDown",
      "Sequence next reserve");

  private static final Map<String, ApiCall> BY_NAME = new HashMap<>();

  static {
    for (ApiCall kind : values()) {
      for (String line : kind.table.split("\n", -1)) {
        String[] words = line.split(" ", -1);
        for (int i = 1; i < words.length; i++) {
          BY_NAME.put(words[0] + "." + words[i], kind);
        }
      }
    }
  }

  private final String table;

  /** Each line has the simple name of an interface, and names of its methods. */
  ApiCall(String... lines) {
    table = String.join("\n", lines);
  }

  /** The kind of a method such as {@code Txn.commit}; null if it is not observed. */
  public static @Nullable ApiCall of(String name) {
    return BY_NAME.get(name);
  }
}
