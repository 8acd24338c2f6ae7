package io.replistore.simulator.device;

import io.replistore.simulator.runtime.TaskGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The places where the application calls the store, and the faults that are active there. */
public final class ApiBoundary {
  private static final int STARTUP_VISITS_MAX = 3;

  /**
   * A call that the store has returned from.
   *
   * @param name such as {@code Txn.commit}
   * @param hasWritten whether the store could have thrown {@code IndeterminateException} instead
   * @param visits the most calls that one start of any process has made at this call site
   * @param isStartup whether the site is visited rarely, but again after a restart
   */
  public record Call(
      String process,
      String name,
      ApiCall kind,
      boolean hasWritten,
      int visits,
      boolean isStartup) {}

  /** Runs on the calling thread, between the store and the application. */
  public interface Interceptor {
    /** After a blocking call has succeeded. It may wait or throw. */
    void onReturn(Call call);

    /** The future that the application gets instead of {@code future}. */
    default CompletableFuture<?> onFuture(Call call, CompletableFuture<?> future) {
      return future;
    }
  }

  /** The calls of one process at one site, since {@code start} began. */
  private static final class Visits {
    final TaskGroup start;
    final boolean isRestart;
    int count;

    Visits(TaskGroup start, boolean isRestart) {
      this.start = start;
      this.isRestart = isRestart;
    }
  }

  private static final class Site {
    final Map<String, Visits> byProcess = new HashMap<>();
    int mostVisits;
  }

  private final Map<String, Site> sites = new HashMap<>();
  private List<Interceptor> interceptors = List.of();

  ApiBoundary() {}

  public void add(Interceptor interceptor) {
    interceptors = Stream.concat(interceptors.stream(), Stream.of(interceptor)).toList();
  }

  public void remove(Interceptor interceptor) {
    interceptors = interceptors.stream().filter(other -> !other.equals(interceptor)).toList();
  }

  List<Interceptor> interceptors() {
    return interceptors;
  }

  Call visit(TaskGroup process, String siteName, String name, ApiCall kind, boolean hasWritten) {
    Site site = sites.computeIfAbsent(siteName, absent -> new Site());
    Visits own = site.byProcess.get(process.name());
    if (own == null || !own.start.equals(process)) {
      own = new Visits(process, own != null);
      site.byProcess.put(process.name(), own);
    }
    site.mostVisits = Math.max(site.mostVisits, ++own.count);
    boolean isStartup = own.isRestart && site.mostVisits <= STARTUP_VISITS_MAX;
    return new Call(process.name(), name, kind, hasWritten, site.mostVisits, isStartup);
  }
}
