package io.replistore.simulator.campaign.workload;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Result;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Request;
import io.replistore.history.traffic.ForwardingEndpoint;
import io.replistore.history.traffic.StoreEndpoint;
import io.replistore.simulator.ProcessDownException;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.campaign.Clients;
import io.replistore.simulator.campaign.StoreInternals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * One incarnation of a simulated member or client. Its callers are paused and killed with its
 * process.
 */
final class InstanceEndpoint extends ForwardingEndpoint {
  private final SimulatedProcess instance;
  private final Clients clients;
  private final ReplicatedStore store;

  InstanceEndpoint(SimulatedProcess instance, Clients clients, StoreEndpoint target) {
    super(target);
    this.instance = instance;
    this.clients = clients;
    this.store = target.store();
  }

  @Override
  public Result execute(Request request, Duration timeout) {
    try {
      return instance.call(inThisIncarnation(() -> super.execute(request, timeout)));
    } catch (ProcessDownException e) {
      throw new IndeterminateException(e.toString());
    }
  }

  /**
   * The status of a reopened member goes back while it replays its log, but new watchers do not
   * start there.
   */
  @Override
  public long revision() {
    return call(() ->
        Math.max(
            instance instanceof SimulatedMember ? StoreInternals.revisionBeforeReopen(store) : 0,
            super.revision()));
  }

  @Override
  public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
    Watching watching = call(() -> super.watch(range, options, listener));
    return new Watching() {
      @Override
      public void requestProgress() {
        host(watching::requestProgress);
      }

      @Override
      public void close() {
        host(watching::close);
      }
    };
  }

  @Override
  public void host(Runnable client) {
    var _ = call(Executors.callable(client));
  }

  @Override
  public Header backup(Path file) {
    if (!(instance instanceof SimulatedMember)) {
      throw new UnavailableException("a client makes no backups");
    }
    return call(() -> super.backup(file));
  }

  @Override
  public MemberEnd end() {
    return call(super::end);
  }

  private <T> T call(Callable<T> work) {
    try {
      return instance.call(inThisIncarnation(work));
    } catch (ProcessDownException e) {
      throw new StoreClosedException();
    }
  }

  /** A restarted process must not touch the store of its predecessor. */
  @SuppressWarnings("ReferenceEquality")
  private <T> Callable<T> inThisIncarnation(Callable<T> work) {
    return () -> {
      if (clients.storeOf(instance) != store) {
        throw new StoreClosedException();
      }
      return work.call();
    };
  }
}
