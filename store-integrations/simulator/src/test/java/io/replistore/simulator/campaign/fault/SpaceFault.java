package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.campaign.ClusterOperator;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A member runs out of space for a reason other than the store's data. Unlike {@link
 * LastingFault#FULL_DISK}, this happens gradually, so that the member notices it and keeps running.
 */
enum SpaceFault {
  FILLED_VOLUME,
  SHRUNK_VOLUME,
  HUNG_SNAPSHOTS;

  static final long VOLUME_BYTES = 24 << 20;

  private static final int VALUE_BYTES = 128 << 10;

  /** Each step takes this share of the volume. */
  private static final int STEPS = 48;

  /** Returns once {@code sick} has noticed the fault. The others must accept each write. */
  void inject(ClusterOperator operator, SimulatedMember sick, List<SimulatedMember> healthy) {
    // With less data, the member would wait for the space to return.
    for (int i = 0; i < VOLUME_BYTES / 4 / VALUE_BYTES; i++) {
      put(operator, healthy, "/data/" + i);
    }
    operator.simulation.note(sick + " stays " + this);
    for (int step = 1; sick.call(() -> sick.store().cluster().localHealth().healthy()); step++) {
      assertThat(step).as("the steps until %s reports the fault", sick).isLessThan(4 * STEPS);
      long taken = VOLUME_BYTES / STEPS * Math.min(step, STEPS - 1);
      switch (this) {
        case FILLED_VOLUME -> Internals.resizeDisk(sick, VOLUME_BYTES, taken);
        case SHRUNK_VOLUME -> Internals.resizeDisk(sick, VOLUME_BYTES - taken, 0);
        case HUNG_SNAPSHOTS -> {
          Internals.hangSnapshots(sick);
          put(operator, healthy, "/data/0");
        }
      }
      operator.simulation.sleep(Duration.ofMillis(700));
    }
  }

  private static void put(ClusterOperator operator, List<SimulatedMember> writers, String key) {
    byte[] value = new byte[VALUE_BYTES];
    new SplittableRandom(key.hashCode()).nextBytes(value);
    operator.inTime(
        () -> operator.retry(writers, store -> store.kv().put(Bytes.utf8(key), Bytes.of(value))));
    operator.dice.sleepUpTo(40);
  }
}
