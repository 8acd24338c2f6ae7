package io.replistore.spring;

import io.replistore.raft.RaftStoreConfig;

/**
 * Sets options of the store that no property can express. Beans of this type are called in their
 * order, after the properties were set.
 *
 * <pre>{@code
 * @Bean
 * RaftStoreCustomizer discovery() {
 *   return config -> config.discover(Discovery.file(Path.of("/etc/orders/members")));
 * }
 * }</pre>
 */
@FunctionalInterface
public interface RaftStoreCustomizer {
  /** Changes {@code config}. */
  void customize(RaftStoreConfig.Builder config);
}
