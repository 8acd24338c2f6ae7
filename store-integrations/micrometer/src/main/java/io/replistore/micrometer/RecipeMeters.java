package io.replistore.micrometer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.Subscription;
import io.replistore.micrometer.internal.Meters;
import java.util.concurrent.CancellationException;

/** The gauges that are read from {@link Admin}. */
final class RecipeMeters implements Subscription {
  private static final String UNREAD = "replistore.config.unread";

  private final ReplicatedStore store;
  private final MetricsCache metrics;
  private volatile boolean isClosed;

  RecipeMeters(ReplicatedStore store, MetricsCache metrics) {
    this.store = store;
    this.metrics = metrics;
  }

  void bindTo(MeterRegistry registry, Tags tags) {
    var context =
        new BackgroundReading.Context(ReadingThread::execute, System::nanoTime, this::isCurrent);
    new QueueMeters(this::admin, context, registry, tags).bind();
    new StoredJobMeters(this::admin, context, registry, tags).bind();
    var unread = new BackgroundReading<Long>("configurations", this::countUnread, context);
    Meters.remove(registry, UNREAD, tags);
    Gauge.builder(UNREAD, () -> unread.get(Long::doubleValue))
        .description("stored configuration keys that no view on this instance reads")
        .tags(tags)
        .register(registry);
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

  /** Views also succeed on a partitioned or lagging member, with old data. */
  private boolean isCurrent() {
    return !isClosed && metrics.now(r -> isServing(r.health()) ? 1 : 0) == 1;
  }

  private static boolean isServing(LocalHealth health) {
    return health.state().equals("SERVING") || health.state().equals("FAILOVER");
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
