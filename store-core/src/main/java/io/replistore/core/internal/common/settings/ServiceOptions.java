package io.replistore.core.internal.common.settings;

import static io.replistore.core.internal.common.settings.Format.DIRECTORY;
import static io.replistore.core.internal.common.settings.Format.FILE;
import static io.replistore.core.internal.common.settings.Format.FLAG;
import static io.replistore.core.internal.common.settings.Format.LIST;
import static io.replistore.core.internal.common.settings.Format.PERIOD;
import static io.replistore.core.internal.common.settings.Format.TEXT;
import static io.replistore.core.internal.common.settings.StoreKind.MEMORY;
import static io.replistore.core.internal.common.settings.StoreKind.RAFT;
import static java.time.Duration.ofMillis;

import io.replistore.api.backup.BackupSchedule;
import io.replistore.core.internal.common.settings.Option.Trait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The options for scheduled backups and the gateway, in {@code RaftService} and the starter. */
public final class ServiceOptions {
  static final Declarations ALL = new Declarations(RAFT, MEMORY);

  public static final Option<Path> BACKUP_DIRECTORY =
      ALL.add("backup.directory", DIRECTORY)
          .means(
              "Directory for scheduled backups, preferably shared by all instances. Without it, no backups are taken.");
  public static final Option<Duration> BACKUP_EVERY =
      ALL.add("backup.every", PERIOD)
          .byDefault(BackupSchedule.DEFAULT.every())
          .requiring(
              time ->
                  time.compareTo(ofMillis(100)) >= 0
                      && time.compareTo(BackupSchedule.EVERY_MAX) <= 0,
              "must be at least 100ms and at most 365d")
          .means("Interval between backups.");

  public static final Option<Boolean> GATEWAY_ENABLED =
      ALL.add("gateway.enabled", FLAG)
          .means(
              "Whether to serve the etcd API. By default only if listen or one of the console properties is set.");
  public static final Option<String> GATEWAY_LISTEN =
      ALL.add("gateway.listen", TEXT)
          .means("Address for etcd clients, as host:port. By default port 2379 on loopback.");
  public static final Option<List<String>> GATEWAY_CLIENT_URLS =
      ALL.add("gateway.client-urls", LIST)
          .means("URLs that are advertised to clients. By default the listen address.");
  public static final Option<Boolean> GATEWAY_CONSOLE =
      ALL.flag("gateway.console").means("Whether to serve the web console at /console/.");
  public static final Option<Boolean> GATEWAY_CONSOLE_OPERATIONS =
      ALL.flag("gateway.console-operations")
          .means("Whether to serve the console with its operations, such as releasing a lock.");
  public static final Option<Boolean> GATEWAY_CONSOLE_CONFIG_CHANGES =
      ALL.flag("gateway.console-config-changes")
          .means(
              "Whether to serve the console, and let it change and revert configurations, and erase their histories.");
  public static final Option<Boolean> GATEWAY_PLAINTEXT_ALLOWED =
      ALL.flag("gateway.plaintext-allowed")
          .means(
              "Whether to listen beyond loopback without TLS. Anyone who reaches the port can then read and write all data.");
  public static final PemOptions GATEWAY_TLS =
      PemOptions.declare(ALL, "gateway.tls.", RAFT, MEMORY);
  public static final Option<String> GATEWAY_LISTEN_FOR_METRICS =
      ALL.add("gateway.listen-for-metrics", TEXT)
          .with(Trait.WITHOUT_SPRING)
          .means("Address that serves only probes and metrics.");
  public static final Option<Path> GATEWAY_ROOT_PASSWORD_FILE =
      ALL.add("gateway.root-password-file", FILE)
          .with(Trait.WITHOUT_SPRING, Trait.MAY_BE_SECRET)
          .means("File with the initial password of root.");

  private ServiceOptions() {}

  /**
   * The option that enables the gateway; empty if it is disabled.
   *
   * @param valueOf the value of an option, if it is set
   */
  public static Optional<Option<?>> gatewayEnabledBy(Function<Option<?>, Optional<?>> valueOf) {
    List<Option<?>> deciding =
        valueOf.apply(GATEWAY_ENABLED).isPresent()
            ? List.of(GATEWAY_ENABLED)
            : List.of(
                GATEWAY_LISTEN,
                GATEWAY_CONSOLE,
                GATEWAY_CONSOLE_OPERATIONS,
                GATEWAY_CONSOLE_CONFIG_CHANGES);
    return deciding.stream()
        .filter(option -> valueOf.apply(option).filter(value -> !value.equals(false)).isPresent())
        .findFirst();
  }
}
