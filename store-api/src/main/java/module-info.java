/**
 * Defines the public interfaces and values of Replistore. Start with {@link
 * io.replistore.api.ReplicatedStore} and the overview of its package.
 */
module io.replistore.api {
  requires static org.jspecify;

  exports io.replistore.api;
  exports io.replistore.api.admin;
  exports io.replistore.api.backup;
  exports io.replistore.api.cluster;
  exports io.replistore.api.codec;
  exports io.replistore.api.config;
  exports io.replistore.api.coordination;
  exports io.replistore.api.error;
  exports io.replistore.api.internal;
  exports io.replistore.api.internal.job;
  exports io.replistore.api.keyspace;
  exports io.replistore.api.kv;
  exports io.replistore.api.lease;
  exports io.replistore.api.maintenance;
  exports io.replistore.api.registry;
  exports io.replistore.api.stm;
  exports io.replistore.api.topic;
  exports io.replistore.api.view;
  exports io.replistore.api.watch;
}
