package io.replistore.simulator.device;

import io.replistore.simulator.runtime.TaskGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The places where the application calls the store, and the faults that are active there. */
public final class ApiBoundary {
  /**
   * A call that the store has returned from.
   *
   * @param name such as {@code Txn.commit}
   * @param hasWritten whether the store could have thrown {@code IndeterminateException} instead
   * @param visits the most calls that one start of a process has made at this call site. It stays
   *     low for code that runs only at startup, however often processes restart
   */
  public record Call(String process, String name, ApiCall kind, boolean hasWritten, int visits) {}

  /** Runs on the calling thread, between the store and the application. */
  public interface Interceptor {
    /** After a blocking call has succeeded. It may wait or throw. */
    void onReturn(Call call);

    /** The future that the application gets instead of {@code future}. */
    default CompletableFuture<?> onFuture(Call call, CompletableFuture<?> future) {
      return future;
    }
  }

  private static final class Visits {
    final Map<String, Integer> bySite = new HashMap<>();
  }

  private final Map<String, Integer> mostVisits = new HashMap<>();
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

  int visit(TaskGroup process, String site) {
    int own = process.local(this, Visits.class, Visits::new).bySite.merge(site, 1, Integer::sum);
    return mostVisits.merge(site, own, Math::max);
  }
}
