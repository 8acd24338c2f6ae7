package io.replistore.raft.internal;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.PemOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.util.Optional;

/** Passes the properties that need a conversion to the setters of a member's builder. */
public final class MemberOptions {
  private MemberOptions() {}

  public static RaftStoreConfig.Builder apply(Settings settings, RaftStoreConfig.Builder builder) {
    // A port alone means this host.
    settings
        .find(ConnectionOptions.DISCOVER)
        .map(
            text -> parse(ConnectionOptions.DISCOVER, text.matches("\\+?\\d+") ? ":" + text : text))
        .ifPresent(name -> builder.discover(Discovery.dns(name.host(), name.port())));
    for (String text : settings.get(ConnectionOptions.ALSO_BIND)) {
      HostPort further = parse(ConnectionOptions.ALSO_BIND, text);
      builder.alsoBind(further.host(), further.port());
    }
    pemFiles(settings, ConnectionOptions.TLS).ifPresent(builder::tls);
    settings
        .find(ConnectionOptions.RESTORE_FROM)
        .map(BackupFolder::new)
        .ifPresent(builder::restoreFrom);
    settings.find(Options.FORCE_NEW_CLUSTER).ifPresent(builder::forceNewCluster);
    return builder;
  }

  /** The three files, which must be set together; empty if none is. */
  public static Optional<TlsConfig> pemFiles(Settings settings, PemOptions files) {
    if (!files.isAnySet(settings)) {
      return Optional.empty();
    }
    String section = files.certificate().property().replace("certificate", "*");
    return Optional.of(
        TlsConfig.pemFiles(
            settings.required(files.certificate(), section),
            settings.required(files.privateKey(), section),
            settings.required(files.trustedCa(), section)));
  }

  private static HostPort parse(Option<?> option, String address) {
    try {
      return HostPort.of(address);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(option.property(), address, "must be host:port");
    }
  }
}
