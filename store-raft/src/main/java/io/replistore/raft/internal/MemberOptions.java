package io.replistore.raft.internal;

import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.BackupFolder;
import io.replistore.core.settings.Settings;
import io.replistore.core.util.HostPort;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;

/** Passes properties to the builder of a member, with or without Spring. */
public final class MemberOptions {
  private MemberOptions() {}

  public static RaftStoreConfig.Builder apply(
      Settings settings, RaftStoreConfig.Builder builder, StoreLimits limits) {
    // A port alone means this host.
    settings
        .get("discover", String.class)
        .map(text -> parse("discover", text.matches("\\+?\\d+") ? ":" + text : text))
        .ifPresent(name -> builder.discover(Discovery.dns(name.host(), name.port())));
    for (Object text : settings.get("also-bind", List.class).orElse(List.of())) {
      HostPort further = parse("also-bind", text.toString());
      builder.alsoBind(further.host(), further.port());
    }
    settings
        .get("tls.certificate", Path.class)
        .map(
            certificate ->
                TlsConfig.pemFiles(
                    certificate,
                    settings.required("tls.private-key", Path.class, "tls.certificate"),
                    settings.required("tls.trusted-ca", Path.class, "tls.certificate")))
        .ifPresent(builder::tls);
    settings.get("restore-from", Path.class).map(BackupFolder::new).ifPresent(builder::restoreFrom);
    return settings.applyTo(RaftStoreConfig.Builder.class, builder, limits);
  }

  private static HostPort parse(String name, String address) {
    try {
      return HostPort.of(address);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("replistore." + name, address, "must be host:port");
    }
  }
}
