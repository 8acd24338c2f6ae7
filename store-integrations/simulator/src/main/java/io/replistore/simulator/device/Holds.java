package io.replistore.simulator.device;

import io.replistore.api.coordination.SessionOptions;
import io.replistore.simulator.runtime.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The locks, permits, leaderships and queue items that processes believe they hold. */
public final class Holds {
  private record Hold(Object key, TaskGroup process, String name) {}

  /** A list, because all objects have the same identity hash. */
  private final List<Hold> holds = new ArrayList<>();

  private boolean isUsed;
  private @Nullable Duration longestTtl;

  Holds() {}

  void add(Object key, TaskGroup process, String name) {
    isUsed = true;
    holds.removeIf(hold -> hold.process.isDead());
    holds.add(new Hold(key, process, name));
  }

  /** Returns its name, if it was held. */
  @SuppressWarnings("ReferenceEquality")
  Optional<String> remove(Object key) {
    for (int i = 0; i < holds.size(); i++) {
      if (holds.get(i).key == key) {
        return Optional.of(holds.remove(i).name);
      }
    }
    return Optional.empty();
  }

  void onSession(Duration ttl) {
    longestTtl = longestTtl == null ? ttl : Collections.max(List.of(longestTtl, ttl));
  }

  /** Whether the application has ever held anything. */
  public boolean isUsed() {
    return isUsed;
  }

  public boolean isHolder(String process) {
    return holds.stream()
        .anyMatch(hold -> !hold.process.isDead() && hold.process.name().equals(process));
  }

  /** The longest TTL of any session so far, up to a minute; without sessions, the default TTL. */
  public Duration ttl() {
    return longestTtl == null
        ? SessionOptions.DEFAULT.ttl()
        : Collections.min(List.of(longestTtl, Duration.ofMinutes(1)));
  }
}
