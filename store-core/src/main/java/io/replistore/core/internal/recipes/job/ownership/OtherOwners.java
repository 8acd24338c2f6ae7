package io.replistore.core.internal.recipes.job.ownership;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.coordination.PartitionOwner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The last other instance that this one has seen as the owner of each partition. Thread-safe. */
public final class OtherOwners {
  /** An owner, and how long ago its tenure ended. */
  public record Predecessor(String name, long token, Duration goneFor) {}

  private record Former(PartitionOwner owner, long untilNanos) {}

  @GuardedBy("this")
  private Map<Integer, PartitionOwner> current = Map.of();

  @GuardedBy("this")
  private final Map<Integer, Former> former = new HashMap<>();

  private final LongSupplier nanos;

  OtherOwners(LongSupplier nanos) {
    this.nanos = nanos;
  }

  synchronized void update(Map<Integer, PartitionOwner> owners, String self) {
    Bytes own = Bytes.utf8(self);
    Map<Integer, PartitionOwner> others = new HashMap<>(owners);
    others.values().removeIf(owner -> owner.value().equals(own));
    for (Map.Entry<Integer, PartitionOwner> before : current.entrySet()) {
      if (!others.containsKey(before.getKey())) {
        former.put(before.getKey(), new Former(before.getValue(), nanos.getAsLong()));
      }
    }
    current = others;
  }

  /** Whether this instance has been alone since its start. */
  public synchronized boolean isEmpty() {
    return current.isEmpty() && former.isEmpty();
  }

  public synchronized Optional<Predecessor> of(int number) {
    long now = nanos.getAsLong();
    PartitionOwner owner = current.get(number);
    return Optional.ofNullable(owner == null ? former.get(number) : new Former(owner, now))
        .map(last ->
            new Predecessor(
                last.owner().value().utf8(),
                last.owner().token().value(),
                Duration.ofNanos(now - last.untilNanos())));
  }
}
