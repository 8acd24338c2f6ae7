package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.MemberOptions;
import io.replistore.raft.internal.control.bootstrap.OwnBackups;
import io.replistore.spring.RaftStoreCustomizer;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import io.replistore.spring.internal.properties.WrittenProperties;
import java.util.Optional;
import java.util.stream.Stream;

/** Configures a member. Not a bean, because Spring would load the optional {@code store-raft}. */
public final class MemberFactory {
  private final WrittenProperties written;
  private final ReplistoreProperties properties;
  private final String applicationName;
  private final TlsBundles bundles;

  public MemberFactory(WrittenProperties written, String applicationName, TlsBundles bundles) {
    this.written = written;
    this.properties = written.bound();
    this.applicationName = applicationName;
    this.bundles = bundles;
  }

  ReplicatedStore open(RaftStoreConfig config) {
    try {
      return OwnBackups.whileOpening(
          Optional.ofNullable(properties.backup().directory()), () -> RaftStore.open(config));
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  /** The configuration of a replicated store. */
  public RaftStoreConfig configure(Stream<RaftStoreCustomizer> customizers) {
    written.requireExpanded(Options.ofBuilder(StoreKind.RAFT));
    written.requireExpanded("replistore.backup.");
    try {
      RaftStoreConfig.Builder builder = newConfig();
      customizers.forEach(customizer -> customizer.customize(builder));
      RaftStoreConfig config = written.settings().translating(builder::build);
      written.settings().requireOthers(config.voters().orElse(1), config.peers().size());
      return config;
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  private InvalidConfigException translate(InvalidConfigException failure) {
    if (failure.option().equals("clusterName")
        && properties.cluster() == null
        && failure.value().equals(applicationName)) {
      return new InvalidConfigException(
          "spring.application.name",
          applicationName,
          "is the cluster name unless replistore.cluster is set, and " + failure.reason());
    }
    return written.translate(failure, "replistore.");
  }

  private RaftStoreConfig.Builder newConfig() {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder()
            .clusterName(applicationName)
            .autoCompaction(StoreFactory.HISTORY_DEFAULT);
    // The builder would find the address too, unless a customizer replaces peers with join.
    String own = properties.member() + "=";
    properties.peers().stream()
        .filter(peer -> peer.startsWith(own))
        .findFirst()
        .ifPresent(peer -> config.selfAddress(peer.substring(own.length())));
    bundles
        .forServer("replistore.", properties.tls())
        .map(TlsConfig::contexts)
        .ifPresent(config::tls);
    new MemberOptions(config::discover, config::alsoBind, config::tls, config::restoreFrom)
        .apply(written.settings());
    return written.settings().applyTo(RaftStoreConfig.Builder.class, config, StoreLimits.DEFAULT);
  }
}
