package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.BackupFolder;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.core.internal.common.util.LocalAddresses;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.RaftStoreCustomizer;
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

  private final Settings settings;
  private final String applicationName;
  private final @Nullable ClassLoader loader;
  private final TlsBundles bundles;
  private volatile @Nullable String memberAddress;
  private volatile boolean isTemporary;

  public StoreFactory(
      Settings settings, String applicationName, @Nullable ClassLoader loader, TlsBundles bundles) {
    this.settings = settings;
    this.loader = loader;
    this.bundles = bundles;
    this.applicationName = applicationName;
  }

  public TlsBundles bundles() {
    return bundles;
  }

  public String cluster() {
    return settings.find(ConnectionOptions.CLUSTER).orElse(applicationName);
  }

  /** Whether the opened store is that of a {@link TrainingRun}. */
  public boolean isTemporary() {
    return isTemporary;
  }

  public ReplicatedStore open(Stream<RaftStoreCustomizer> customizers) {
    requireDependency();
    if (TrainingRun.replacesStore(settings)) {
      isTemporary = true;
      return settings.mode() == StoreKind.CLIENT ? InMemoryStore.create() : TrainingRun.openStore();
    }
    if (settings.mode() != StoreKind.MEMORY
        && settings.hasAny(StarterOptions.REGISTRATION_SERVICE)) {
      settings.requireExpanded(Options.all().filter(option -> option.isIn("registration")));
    }
    ReplicatedStore store = openWithoutBackups(customizers);
    if (settings.hasAny(ServiceOptions.BACKUP_DIRECTORY)) {
      try {
        BackupFolder folder = new BackupFolder(settings.get(ServiceOptions.BACKUP_DIRECTORY));
        store
            .maintenance()
            .scheduleBackups(folder, o -> o.every(settings.get(ServiceOptions.BACKUP_EVERY)));
      } catch (RuntimeException e) {
        store.close(); // the caller never gets a reference
        throw e;
      }
    }
    return store;
  }

  private void requireDependency() {
    if (settings.mode() == StoreKind.CLIENT && !ClassUtils.isPresent(CLIENT_CLASS, loader)) {
      throw new InvalidConfigException(
          "replistore.mode",
          "client",
          "needs the dependency io.replistore:store-client, which is not on the class path");
    }
    if (settings.mode() == StoreKind.RAFT && !ClassUtils.isPresent(RAFT_CLASS, loader)) {
      throw new InvalidConfigException(
          "replistore.mode",
          "raft",
          "needs the dependency io.replistore:store-raft, which is not on the class path; add it,"
              + " or set replistore.mode=client");
    }
  }

  private ReplicatedStore openWithoutBackups(Stream<RaftStoreCustomizer> customizers) {
    return switch (settings.mode()) {
      case RAFT -> openMember(customizers);
      case MEMORY -> openInMemory();
      case CLIENT -> ClientFactory.open(settings, bundles);
    };
  }

  private ReplicatedStore openMember(Stream<RaftStoreCustomizer> customizers) {
    MemberFactory members = new MemberFactory(settings, applicationName, bundles);
    RaftStoreConfig config = members.configure(customizers);
    memberAddress = config.selfAddress();
    return members.open(config);
  }

  private ReplicatedStore openInMemory() {
    settings.requireExpanded(Stream.of(ServiceOptions.BACKUP_DIRECTORY));
    try {
      return InMemoryStore.create(defaults ->
          new InMemoryOptions(
              defaults.ticker(),
              settings.withQuota(defaults.limits()),
              settings.find(Options.HISTORY).orElse(HISTORY_DEFAULT),
              settings.memoryBytes(),
              settings.get(Options.SESSION_TTL),
              settings.find(Options.SESSION_SAFETY_MARGIN)));
    } catch (InvalidConfigException e) {
      throw settings.translate(e, "replistore.");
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
