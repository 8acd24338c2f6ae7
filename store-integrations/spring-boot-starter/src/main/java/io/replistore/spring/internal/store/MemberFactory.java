package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.control.bootstrap.OwnBackups;
import io.replistore.spring.RaftStoreCustomizer;
import java.util.stream.Stream;

/** Configures a member. Not a bean, because Spring would load the optional {@code store-raft}. */
public final class MemberFactory {
  private final Settings settings;
  private final String applicationName;
  private final TlsBundles bundles;

  public MemberFactory(Settings settings, String applicationName, TlsBundles bundles) {
    this.settings = settings;
    this.applicationName = applicationName;
    this.bundles = bundles;
  }

  ReplicatedStore open(RaftStoreConfig config) {
    try {
      return OwnBackups.whileOpening(
          settings.find(ServiceOptions.BACKUP_DIRECTORY), () -> RaftStore.open(config));
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  /** The configuration of a replicated store. */
  public RaftStoreConfig configure(Stream<RaftStoreCustomizer> customizers) {
    settings.requireExpanded(Options.ofBuilder(StoreKind.RAFT));
    settings.requireExpanded(Stream.of(ServiceOptions.BACKUP_DIRECTORY));
    try {
      RaftStoreConfig.Builder builder = newConfig();
      customizers.forEach(customizer -> customizer.customize(builder));
      return builder.build();
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  private InvalidConfigException translate(InvalidConfigException failure) {
    if (failure.option().equals("clusterName")
        && !settings.hasAny(ConnectionOptions.CLUSTER)
        && failure.value().equals(applicationName)) {
      return new InvalidConfigException(
          "spring.application.name",
          applicationName,
          "is the cluster name unless replistore.cluster is set, and " + failure.reason());
    }
    return settings.translate(failure, "replistore.");
  }

  private RaftStoreConfig.Builder newConfig() {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName(applicationName)
            .autoCompaction(StoreFactory.HISTORY_DEFAULT);
    // The builder would find the address too, unless a customizer replaces peers with join.
    String own = settings.find(ConnectionOptions.MEMBER).orElse("") + "=";
    settings.get(ConnectionOptions.PEERS).stream()
        .filter(peer -> peer.startsWith(own))
        .findFirst()
        .ifPresent(peer -> config.selfAddress(peer.substring(own.length())));
    bundles
        .forServer(settings, StarterOptions.TLS_BUNDLE, ConnectionOptions.TLS)
        .map(TlsConfig::contexts)
        .ifPresent(config::tls);
    return config.settings(settings.asSource());
  }
}
