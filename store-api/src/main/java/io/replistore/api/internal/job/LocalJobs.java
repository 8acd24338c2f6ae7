package io.replistore.api.internal.job;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The jobs that this instance schedules, and their partition groups. Thread-safe. */
public interface LocalJobs {
  /** The plain jobs in the namespace of {@code store}; empty if its recipes are decorated. */
  static Optional<LocalJobs> of(ReplicatedStore store) {
    return store.coordination() instanceof Provider own
        ? Optional.of(own.localJobs())
        : Optional.empty();
  }

  /** The open jobs. Several may have the same name. Never blocks. */
  List<Job> jobs();

  /** The groups that this instance has joined. Several may have the same name. Never blocks. */
  List<Group> groups();

  /** Calls {@code listener}, which must not block, after a job or group is added or removed. */
  Subscription onChange(Runnable listener);

  /** Implemented by the store's own {@code Coordination}. */
  interface Provider {
    /** The plain jobs of its namespace. */
    LocalJobs localJobs();
  }

  /** A scheduled job. */
  interface Job {
    /** The same as the name in its {@code JobSummary}. */
    String name();

    /** The number of runs on this instance for every possible outcome. Never blocks. */
    Map<String, Long> runs();

    /** The time since the last success on any instance. Reads the store. */
    Duration successAge();

    /** For the actuator's overview. Reads the store. */
    Map<String, Object> describe();
  }

  /** A partition group as this instance sees it. Never blocks. */
  interface Group {
    /** The name under which its participants join. */
    String name();

    /** The partitions of this instance, without those that it is handing over. */
    int owned();

    /** The partitions that no instance owns. */
    int unowned();

    /** Whether this instance cannot take its share. */
    boolean isRejected();

    /** For the actuator's overview. */
    Map<String, Object> describe();
  }
}
