package io.replistore.raft;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.OpenGateway;
import io.replistore.core.BackupFolder;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.SettingsReader;
import io.replistore.core.internal.engine.StoreEngine;
import io.replistore.core.internal.store.backup.format.BackupHeaders;
import io.replistore.raft.internal.control.bootstrap.OwnBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A member with its scheduled backups and its gateway, all from one properties file.
 *
 * <pre>{@code
 * try (RaftService service = RaftService.open(Path.of("orders.properties"), System.getenv())) {
 *   service.store().kv().put("/config/rate", "100");
 * }
 * }</pre>
 */
public final class RaftService implements AutoCloseable {
  private static final Log log = Slf4jLog.of(RaftService.class);

  private static final Duration READY_TIMEOUT = Duration.ofDays(1);

  private final StoreEngine store;

  /** Closed before the store, the last added first. Guarded by itself. */
  private final Deque<AutoCloseable> parts = new ArrayDeque<>();

  /** Guarded by {@link #parts}. */
  private boolean isClosed;

  private RaftService(ReplicatedStore store) {
    this.store = (StoreEngine) store;
  }

  /**
   * Opens a member as {@link RaftStoreConfig.Builder#settings(Path, Map...)} configures it, and
   * also reads {@code replistore.backup.*} and {@code replistore.gateway.*}. The gateway needs
   * {@code store-gateway} on the class path.
   *
   * <p>Blocks until the member is {@linkplain io.replistore.api.cluster.Cluster#isReady ready},
   * which normally needs a quorum; enabling authentication always does. The gateway's probes
   * respond meanwhile. If this throws, everything is closed again. It also throws the exceptions of
   * {@link RaftStore#open}.
   *
   * @param overrides further sources, such as {@code System.getenv()}; the last value wins
   * @throws InvalidConfigException if a property is unknown or invalid, a file cannot be read, or
   *     an address of the gateway is in use
   * @throws UnavailableException if the thread is interrupted, or the member is not ready after a
   *     day
   */
  public static RaftService open(Path file, Map<?, ?>... overrides) {
    return open(file, builder -> {}, overrides);
  }

  /**
   * The same as {@link #open(Path, Map...)}, with options that have no property.
   *
   * <pre>{@code
   * RaftService.open(file, builder -> builder.limits(limits), System.getenv())
   * }</pre>
   *
   * @param customizer is called after the properties have been applied, so its options win. For
   *     example, its limits replace {@code replistore.quota}
   */
  public static RaftService open(
      Path file, Consumer<RaftStoreConfig.Builder> customizer, Map<?, ?>... overrides) {
    Objects.requireNonNull(customizer, "customizer");
    Settings settings = SettingsReader.readService(Objects.requireNonNull(file, "file"), overrides);
    RaftStoreConfig.Builder builder = RaftStoreConfig.builder().apply(settings);
    customizer.accept(builder);
    RaftStoreConfig config = builder.build();
    if (settings.hasAny(ServiceOptions.BACKUP_EVERY)) {
      settings.required(ServiceOptions.BACKUP_DIRECTORY, ServiceOptions.BACKUP_EVERY.property());
    }
    Optional<ServiceGateway> gateway = ServiceGateway.of(settings);
    RaftService service =
        new RaftService(
            OwnBackups.whileOpening(
                settings.find(ServiceOptions.BACKUP_DIRECTORY), () -> RaftStore.open(config)));
    try {
      service.start(config, settings, gateway);
      return service;
    } catch (RuntimeException | Error e) {
      service.close();
      throw e;
    }
  }

  private void start(RaftStoreConfig config, Settings settings, Optional<ServiceGateway> wanted) {
    Optional<OpenGateway> gateway = wanted.map(one -> one.open(store, config.tls().isPresent()));
    gateway.ifPresent(this::closeFirst);
    Optional<Path> backups = settings.find(ServiceOptions.BACKUP_DIRECTORY);
    Duration every = settings.get(ServiceOptions.BACKUP_EVERY);
    backups
        .map(BackupFolder::new)
        .ifPresent(folder -> store.maintenance().scheduleBackups(folder, o -> o.every(every)));
    log.info(
        "service started version={} store={} member={} directory={} listen={}:{} tls={} backups={} {}",
        BackupHeaders.RELEASE,
        config.clusterName(),
        config.self(),
        config.dataDirectory().toAbsolutePath(),
        config.bindHost(),
        config.bindPort(),
        config.tls().isPresent() ? "on" : "off",
        backups.map(folder -> folder.toAbsolutePath().toString()).orElse("off"),
        gateway.map(OpenGateway::describe).orElse("gateway=off"));
    do {
      store.cluster().awaitReady(READY_TIMEOUT);
    } while (!gateway.map(OpenGateway::tryEnableAuthentication).orElse(true));
  }

  /** The member's store. Closing the service closes it. */
  public ReplicatedStore store() {
    return store;
  }

  /**
   * Makes {@link #close} close {@code part} while the store still works. Parts are closed in
   * reverse order.
   *
   * <p>All workers and jobs of the store {@linkplain ReplicatedStore#close drain together}, by
   * default after the parts. If they use a part, such as a database, add one of them after that
   * part: they then drain in its place.
   *
   * @throws StoreClosedException if the service is closed
   */
  public void closeFirst(AutoCloseable part) {
    synchronized (parts) {
      if (isClosed) {
        throw new StoreClosedException();
      }
      parts.push(Objects.requireNonNull(part, "part"));
    }
  }

  /** Closes the parts given to {@link #closeFirst}, the gateway, and then the store. Idempotent. */
  @Override
  public void close() {
    synchronized (parts) {
      isClosed = true;
      Error first = null;
      for (AutoCloseable part = parts.poll(); part != null; part = parts.poll()) {
        try {
          closePart(part);
        } catch (Exception | Error e) {
          if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
          }
          if (first == null && e instanceof Error error) {
            first = error;
          } else {
            log.warn("cannot close a part of the service", e);
          }
        }
      }
      store.close();
      if (first != null) {
        throw first;
      }
    }
  }

  private void closePart(AutoCloseable part) throws Exception {
    if (part instanceof QueueWorker
        || part instanceof LeaderWorker
        || part instanceof ScheduledJob) {
      store.drain();
    }
    part.close();
  }
}
