package io.replistore.spring;

import io.replistore.raft.RaftStoreConfig;

/**
 * Sets options of the store that have no property. Beans of this type are called in their order,
 * after the properties were set.
 *
 * <pre>{@code
 * @Bean
 * RaftStoreCustomizer discovery() {
 *   return config -> config.discover(Discovery.dns("orders-store.prod.svc", 7400));
 * }
 * }</pre>
 *
 * @since 0.2.0
 */
@FunctionalInterface
public interface RaftStoreCustomizer {
  /** Changes {@code config}. */
  void customize(RaftStoreConfig.Builder config);
}
