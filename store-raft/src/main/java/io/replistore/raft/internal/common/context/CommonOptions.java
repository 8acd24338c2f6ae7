package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.frontend.StoreSettings;
import io.replistore.raft.RaftStoreConfig;

/** Not a method of {@link RaftStoreConfig}, where it would expose an internal type. */
public final class CommonOptions {
  private CommonOptions() {}

  /** The options that a member has in common with other stores. Throws if one is invalid. */
  public static StoreSettings of(RaftStoreConfig config) {
    return new StoreSettings(
        config.limits(),
        config.requestTimeout(),
        config.sessionTtl(),
        config.sessionSafetyMargin(),
        MemoryBudget.ofMember(config.memoryBytes()).withCacheBytes(config.cacheBytes()));
  }
}
