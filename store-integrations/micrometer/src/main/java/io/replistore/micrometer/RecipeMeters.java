package io.replistore.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.Problem;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.MetricsCache;
import io.replistore.micrometer.internal.Meters;
import java.util.List;
import java.util.concurrent.CancellationException;

/** The gauges that are read from {@link Admin}. */
final class RecipeMeters implements Subscription {
  private static final String UNREAD = "replistore.config.unread";

  private final ReplicatedStore store;
  private final MetricsCache metrics;
  private final BackgroundReading.Context context =
      new BackgroundReading.Context(ReadingThread::execute, System::nanoTime, this::isCurrent);
  private volatile boolean isClosed;

  RecipeMeters(ReplicatedStore store, MetricsCache metrics) {
    this.store = store;
    this.metrics = metrics;
  }

  void bindTo(MeterRegistry registry, Tags tags) {

    new QueueMeters(this::admin, context, registry, tags).bind();
    new StoredJobMeters(this::admin, context, registry, tags).bind();
    var unread = new BackgroundReading<Long>("configurations", this::countUnread, context);
    Meters.remove(registry, UNREAD, tags);
    Gauge.builder(UNREAD, () -> unread.get(Long::doubleValue))
        .description("stored configuration keys that no view on this instance reads")
        .tags(tags)
        .register(registry);
  }

  /** Only for members, because each of many clients would search the same keys for namespaces. */
  void bindProblems(MeterRegistry registry, Tags tags) {
    var problems =
        new BackgroundReading<List<Problem>>("problems", () -> admin().problems(), context);
    for (MeterTable.Row<List<Problem>> row : MeterTable.ofProblems()) {
      Tags all = MemberMeters.tagsOf(row, tags);
      Meters.remove(registry, row.name(), all);
      Gauge.builder(row.name(), () -> problems.get(row.value()))
          .description(row.description())
          .tags(all)
          .register(registry);
    }
  }

  private long countUnread() {
    return Pages.<ConfigStatus>stream(page -> admin().configurations(page))
        .mapToLong(config -> config.unread().size())
        .sum();
  }

  /** Called for each page, so that closing ends a reading. */
  private Admin admin() {
    if (isClosed) {
      throw new CancellationException("the metrics are closed");
    }
    return store.coordination().admin();
  }

  private boolean isCurrent() {
    return !isClosed && metrics.isServing();
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
