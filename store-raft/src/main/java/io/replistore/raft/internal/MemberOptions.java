package io.replistore.raft.internal;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.Discovery;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;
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
    settings
        .get("tls.certificate", Path.class)
        .map(certificate ->
            TlsConfig.pemFiles(
                certificate,
                settings.required("tls.private-key", Path.class, "tls.certificate"),
                settings.required("tls.trusted-ca", Path.class, "tls.certificate")))
        .ifPresent(tls);
    settings.get("restore-from", Path.class).map(BackupFolder::new).ifPresent(restoreFrom);
  }

  private static HostPort parse(String name, String address) {
    try {
      return HostPort.of(address);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("replistore." + name, address, "must be host:port");
    }
  }
}
