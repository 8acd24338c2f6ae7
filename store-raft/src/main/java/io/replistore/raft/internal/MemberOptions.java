package io.replistore.raft.internal;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.Discovery;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Passes the properties that need a conversion to the setters of a member's builder. */
public record MemberOptions(
    Consumer<Discovery> discover,
    ObjIntConsumer<String> alsoBind,
    Consumer<TlsConfig> tls,
    Consumer<BackupFolder> restoreFrom) {

  public void apply(Settings settings) {
    // A port alone means this host.
    settings
        .get("discover", String.class)
        .map(text -> parse("discover", text.matches("\\+?\\d+") ? ":" + text : text))
        .ifPresent(name -> discover.accept(Discovery.dns(name.host(), name.port())));
    for (Object text : settings.get("also-bind", List.class).orElse(List.of())) {
      HostPort further = parse("also-bind", text.toString());
      alsoBind.accept(further.host(), further.port());
    }
    pemFiles(settings, "tls.").ifPresent(tls);
    settings.get("restore-from", Path.class).map(BackupFolder::new).ifPresent(restoreFrom);
  }

  /** The three files of {@code section}, which must be set together; empty if none is. */
  public static Optional<TlsConfig> pemFiles(Settings settings, String section) {
    if (!settings.hasAny(
        section + "certificate", section + "private-key", section + "trusted-ca")) {
      return Optional.empty();
    }
    return Optional.of(
        TlsConfig.pemFiles(
            settings.required(section + "certificate", Path.class, section + "*"),
            settings.required(section + "private-key", Path.class, section + "*"),
            settings.required(section + "trusted-ca", Path.class, section + "*")));
  }

  private static HostPort parse(String name, String address) {
    try {
      return HostPort.of(address);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("replistore." + name, address, "must be host:port");
    }
  }
}
