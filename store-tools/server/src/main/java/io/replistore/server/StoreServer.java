package io.replistore.server;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.gateway.EtcdGateway;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/** A member and its gateway. */
final class StoreServer implements AutoCloseable {
  private static final Log log = Slf4jLog.of(StoreServer.class);
  private static final Bytes ANY_KEY = Bytes.utf8("health");
  private static final long RETRY_NANOS = 100_000_000;

  private final ReplicatedStore store;
  private final EtcdGateway gateway;
  private final boolean usesTls;

  private StoreServer(ReplicatedStore store, EtcdGateway gateway, boolean usesTls) {
    this.store = store;
    this.gateway = gateway;
    this.usesTls = usesTls;
  }

  /** Opens the member and gateway that the flags describe. */
  static StoreServer open(Flags flags) {
    KnownFlags.warnOfIgnored(flags);
    TlsVersions.restrict(flags);
    MemberOptions member = new MemberOptions(flags);
    GatewayOptions clients = new GatewayOptions(flags);
    var gatewayConfig = clients.config();
    // The gateway would read its files only after the member has bootstrapped a cluster.
    gatewayConfig.tls().ifPresent(tls -> Objects.requireNonNull(tls.contexts().get()));
    RaftStoreConfig config = member.config();
    ReplicatedStore store = RaftStore.open(config);
    try {
      EtcdData.prevent(config.dataDirectory());
      EtcdGateway gateway = EtcdGateway.open(store, gatewayConfig);
      log.info(
          "serving client requests name={} urls={} version={}",
          member.name(),
          gateway.clientUrls(),
          Objects.requireNonNullElse(
              StoreServer.class.getPackage().getImplementationVersion(), "unreleased"));
      return new StoreServer(store, gateway, gatewayConfig.tls().isPresent());
    } catch (RuntimeException | Error e) {
      store.close();
      throw e;
    }
  }

  ReplicatedStore store() {
    return store;
  }

  /**
   * Waits for a leader, then logs etcd's readiness lines: scripts wait for the last one, and etcd's
   * own tests, up to 3.4, for the earlier ones.
   *
   * @return false if the member was closed or has failed
   */
  boolean awaitReady() {
    while (true) {
      try {
        // A short timeout would shorten an empty member's search for an existing cluster.
        store.kv().get(ANY_KEY, o -> o.timeout(Duration.ofMinutes(1)));
        if (!usesTls) {
          WarmUp.make(gateway);
        }
        log.info("enabled capabilities for version 3.7");
        log.info("published local member to cluster");
        log.info("ready to serve client requests");
        return true;
      } catch (UnavailableException e) {
        log.debug("not ready yet", e);
        // A member that is waiting for its data rejects immediately.
        LockSupport.parkNanos(RETRY_NANOS);
      } catch (StoreClosedException e) {
        return false;
      } catch (StoreException e) {
        log.error("this member cannot serve clients: {}", StoreException.describe(e));
        return false;
      }
    }
  }

  @Override
  public void close() {
    gateway.close();
    store.close();
  }
}
