package io.replistore.core.internal.recipes.runtime;

/** Tells the members and clients of one cluster from those of another. */
@FunctionalInterface
public interface StoreIdentity {
  /** The ID of the cluster's history, or 0 while it is unknown. A restore changes it. */
  long history();

  /** Identifies the namespace that a gateway serves as the whole store; empty if there is none. */
  default String namespace() {
    return "";
  }

  /** Whether both reach the same keys. A member or client equals itself even during a restore. */
  default boolean isSameStore(StoreIdentity other) {
    return equals(other) || (history() == other.history() && namespace().equals(other.namespace()));
  }
}
