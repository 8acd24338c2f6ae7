package io.replistore.simulator.fidelity;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the instances of a script, and injects the faults of {@code TestStore}. Public, because an
 * implementation with a planted difference has another class loader.
 */
public interface Deployment {
  ReplicatedStore store(String instance);

  /** Runs {@code work} in the process of {@code instance}. */
  <T> T call(String instance, Supplier<T> work);

  void advance(Duration duration);

  /**
   * Runs {@code write}, which writes to {@code keys} on {@code instance}, and loses its request.
   */
  String loseWrite(String instance, KeyRange keys, Supplier<String> write);

  /** Like {@link #loseWrite}, but loses the response. */
  String loseResponse(String instance, KeyRange keys, Supplier<String> write);

  void loseQuorum();

  void regainQuorum();

  void failover(Duration duration);

  void disconnect(String instance);

  void reconnect(String instance);

  void crash(String instance);

  /** Starts an instance that has crashed, or whose store is closed. */
  void restart(String instance);

  void compactBehindWatchers(Consumer<ReplicatedStore> missedWrites);
}
