package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryStore;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens the store that the properties describe. */
final class StoreFactory {
  private static final Duration HISTORY_DEFAULT = Duration.ofHours(1);

  private final ReplistoreProperties properties;
  private final String applicationName;
  private volatile @Nullable RaftStoreConfig opened;

  StoreFactory(ReplistoreProperties properties, String applicationName) {
    this.properties = properties;
    this.applicationName = applicationName;
  }

  /** The name of the cluster. */
  String cluster() {
    return properties.cluster() == null ? applicationName : properties.cluster();
  }

  ReplicatedStore open(Stream<RaftStoreCustomizer> customizers) {
    ReplicatedStore store = openWithoutBackups(customizers);
    ReplistoreProperties.Backup backup = properties.backup();
    if (backup.directory() != null) {
      try {
        store
            .maintenance()
            .scheduleBackups(new BackupFolder(backup.directory()), o -> o.every(backup.every()));
      } catch (RuntimeException e) {
        store.close(); // nobody else knows it
        throw e;
      }
    }
    return store;
  }

  private ReplicatedStore openWithoutBackups(Stream<RaftStoreCustomizer> customizers) {
    if (properties.mode() == ReplistoreProperties.Mode.MEMORY) {
      return InMemoryStore.create(
          o ->
              o.limits(o.limits().toBuilder().quotaBytes(properties.quota().toBytes()).build())
                  .autoCompaction(compaction()));
    }
    RaftStoreConfig.Builder config = newConfig();
    customizers.forEach(customizer -> customizer.customize(config));
    RaftStoreConfig complete = config.build();
    opened = complete;
    return RaftStore.open(complete);
  }

  /**
   * The host by which others reach the store, and so this instance. That of the machine, if there
   * is another store than the one of the properties.
   */
  String host() {
    RaftStoreConfig config = opened;
    try {
      String address = (config == null ? ofMachine() : config).selfAddress();
      return address.substring(0, address.lastIndexOf(':'));
    } catch (InvalidConfigException e) {
      return "localhost"; // The name of the machine leads nowhere, as without a network.
    }
  }

  /** A configuration that takes its name and its address from this machine. */
  private static RaftStoreConfig ofMachine() {
    return RaftStoreConfig.builder()
        .clusterName("any")
        .dataDirectory(Path.of("any"))
        .discover(List::of)
        .allowPlaintextOutsideLoopback()
        .build();
  }

  private RaftStoreConfig.Builder newConfig() {
    RaftStoreConfig.Builder config = RaftStoreConfig.builder().clusterName(cluster());
    String discover = properties.discover();
    String member = properties.member();
    String address = properties.address();
    // Who finds the others by discovery may be known by the name and the address of its machine.
    if (discover == null || member != null) {
      config.self(required("replistore.member", member));
    }
    if (discover == null || address != null) {
      config.selfAddress(required("replistore.address", address));
    }
    config
        .peers(properties.peers().toArray(String[]::new))
        .join(properties.join().toArray(String[]::new))
        .dataDirectory(required("replistore.data-directory", properties.dataDirectory()))
        .requestTimeout(properties.requestTimeout())
        .electionTimeout(properties.electionTimeout())
        .limits(StoreLimits.builder().quotaBytes(properties.quota().toBytes()).build())
        .autoCompaction(compaction());
    if (discover != null) {
      config.discover(dns(discover));
    }
    if (properties.voters() != null) {
      config.voters(properties.voters());
    }
    if (!properties.founders().isEmpty()) {
      config.founders(properties.founders().toArray(String[]::new));
    }
    if (properties.bindHost() != null) {
      config.bindHost(properties.bindHost());
    }
    if (properties.bindPort() != null) {
      config.bindPort(properties.bindPort());
    }
    if (properties.plaintextAllowed()) {
      config.allowPlaintextOutsideLoopback();
    }
    ReplistoreProperties.Tls tls = properties.tls();
    if (tls.certificate() != null) {
      Path key = required("replistore.tls.private-key", tls.privateKey());
      Path authorities = required("replistore.tls.authorities", tls.authorities());
      config.tls(TlsConfig.pemFiles(tls.certificate(), key, authorities));
    }
    return config;
  }

  private static Discovery dns(String hostAndPort) {
    int colon = hostAndPort.lastIndexOf(':');
    try {
      return Discovery.dns(
          hostAndPort.substring(0, Math.max(0, colon)),
          Integer.parseInt(hostAndPort.substring(colon + 1)));
    } catch (NumberFormatException e) {
      throw new InvalidConfigException("replistore.discover", hostAndPort, "must be host:port");
    }
  }

  private AutoCompaction compaction() {
    Duration history = properties.history();
    if (history == null) {
      return new AutoCompaction.NearQuota(AutoCompaction.keepFor(HISTORY_DEFAULT));
    }
    return history.isZero() ? AutoCompaction.off() : AutoCompaction.keepFor(history);
  }

  private static <T> T required(String property, @Nullable T value) {
    if (value == null) {
      throw new InvalidConfigException(
          property, "", "must be set, unless replistore.mode is \"memory\"");
    }
    return value;
  }
}
