package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.core.internal.common.util.LocalAddresses;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.RaftStoreCustomizer;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import io.replistore.spring.internal.properties.ReplistoreProperties.Mode;
import io.replistore.spring.internal.properties.WrittenProperties;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Opens the store that the properties describe. Its fields and signatures must not refer to {@code
 * store-raft} or {@code store-client}, because either may be absent.
 */
public final class StoreFactory {
  static final AutoCompaction HISTORY_DEFAULT =
      new AutoCompaction.NearQuota(AutoCompaction.keepFor(Duration.ofHours(1)));

  private static final String RAFT_CLASS = "io.replistore.raft.RaftStore";
  private static final String CLIENT_CLASS = "io.replistore.client.RemoteStore";

  private final WrittenProperties written;
  private final ReplistoreProperties properties;
  private final String applicationName;
  private final @Nullable ClassLoader loader;
  private final TlsBundles bundles;
  private volatile @Nullable String memberAddress;
  private volatile boolean isTemporary;

  public StoreFactory(
      WrittenProperties written,
      String applicationName,
      @Nullable ClassLoader loader,
      TlsBundles bundles) {
    this.written = written;
    this.loader = loader;
    this.bundles = bundles;
    this.properties = written.bound();
    this.applicationName = applicationName;
  }

  public TlsBundles bundles() {
    return bundles;
  }

  public String cluster() {
    return properties.clusterOr(applicationName);
  }

  /** Whether the opened store is that of a {@link TrainingRun}. */
  public boolean isTemporary() {
    return isTemporary;
  }

  public ReplicatedStore open(Stream<RaftStoreCustomizer> customizers) {
    requireDependency();
    if (TrainingRun.replacesStore(properties)) {
      isTemporary = true;
      return properties.mode() == Mode.CLIENT ? InMemoryStore.create() : TrainingRun.openStore();
    }
    if (properties.mode() != Mode.MEMORY && properties.registration().service() != null) {
      written.requireExpanded("replistore.registration.");
    }
    ReplicatedStore store = openWithoutBackups(customizers);
    ReplistoreProperties.Backup backup = properties.backup();
    if (backup.directory() != null) {
      try {
        store
            .maintenance()
            .scheduleBackups(new BackupFolder(backup.directory()), o -> o.every(backup.every()));
      } catch (RuntimeException e) {
        store.close(); // the caller never gets a reference
        throw e;
      }
    }
    return store;
  }

  private void requireDependency() {
    if (properties.mode() == Mode.CLIENT && !ClassUtils.isPresent(CLIENT_CLASS, loader)) {
      throw new InvalidConfigException(
          "replistore.mode",
          "client",
          "needs the dependency io.replistore:store-client, which is not on the class path");
    }
    if (properties.mode() == Mode.RAFT && !ClassUtils.isPresent(RAFT_CLASS, loader)) {
      throw new InvalidConfigException(
          "replistore.mode",
          "raft",
          "needs the dependency io.replistore:store-raft, which is not on the class path; add it,"
              + " or set replistore.mode=client");
    }
  }

  private ReplicatedStore openWithoutBackups(Stream<RaftStoreCustomizer> customizers) {
    return switch (properties.mode()) {
      case RAFT -> openMember(customizers);
      case MEMORY -> openInMemory();
      case CLIENT -> ClientFactory.open(written, bundles);
    };
  }

  private ReplicatedStore openMember(Stream<RaftStoreCustomizer> customizers) {
    MemberFactory members = new MemberFactory(written, applicationName, bundles);
    RaftStoreConfig config = members.configure(customizers);
    memberAddress = config.selfAddress();
    return members.open(config);
  }

  private ReplicatedStore openInMemory() {
    written.requireExpanded("replistore.backup.");
    try {
      return InMemoryStore.create(defaults ->
          written
              .settings()
              .applyTo(
                  InMemoryOptions.class,
                  defaults.autoCompaction(HISTORY_DEFAULT),
                  defaults.limits()));
    } catch (InvalidConfigException e) {
      throw written.translate(e, "replistore.");
    }
  }

  /** The member's advertised host, or else the machine's. */
  String host() {
    String address = memberAddress;
    return address == null ? machineHost() : HostPort.hostOf(address);
  }

  private static String machineHost() {
    try {
      InetAddress named = InetAddress.getLocalHost();
      return LocalAddresses.host(
          LocalAddresses.isUseless(named) ? LocalAddresses.likeliest(true).orElse(named) : named);
    } catch (UnknownHostException e) {
      return "localhost"; // The host name does not resolve, for example without a network.
    }
  }
}
