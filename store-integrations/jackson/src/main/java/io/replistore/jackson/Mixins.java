package io.replistore.jackson;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.replistore.api.cluster.LeaderAbsence;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.watch.WatchSignal;
import java.util.Map;

/** Annotations for types of the store; both versions of Jackson read the same ones. */
final class Mixins {
  static final Map<Class<?>, Class<?>> ALL =
      Map.of(
          StoreStatus.class, OfStatus.class,
          LeaderAbsence.class, Named.class,
          WatchSignal.class, Named.class);

  private Mixins() {}

  /** Otherwise {@code isLeader()} would replace the {@code leader} property. */
  abstract static class OfStatus {
    @JsonIgnore
    abstract boolean isLeader();
  }

  /** Some subtypes have no properties, so only the type name identifies them. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
  abstract static class Named {}
}
