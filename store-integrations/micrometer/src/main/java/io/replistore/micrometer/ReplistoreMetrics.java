package io.replistore.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MeterTable;
import io.replistore.api.internal.MetricsCache;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.micrometer.internal.JobMeters;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Binds the metrics of one member to Micrometer. Each meter has the tag {@code member}, and its
 * name begins with {@code replistore}. The meters are listed in the documentation on operations.
 * This jar has {@code grafana-dashboard.json} and {@code prometheus-alerts.yml} for them. A client
 * has only the meters that need no data and no Raft log.
 *
 * <p>No key or value ever becomes a tag, but the names of queues and jobs do. The store's
 * statistics are read at most once a second, however often meters are read. The gauges of queues,
 * jobs and configurations report what the previous scrape has read in the background, or NaN if
 * that is unknown or outdated.
 *
 * <pre>{@code
 * new ReplistoreMetrics(store, Tags.of("cluster", "orders")).bindTo(registry);
 * }</pre>
 *
 * <p>The pause between those readings is 20x the duration of the last one, from 1 s to 2 minutes.
 * Their requests count in {@code replistore.requests}, but are not traced.
 */
public final class ReplistoreMetrics implements MeterBinder, AutoCloseable {
  private final ReplicatedStore store;
  private final Tags tags;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /** Metrics of {@code store} without further tags. */
  public ReplistoreMetrics(ReplicatedStore store) {
    this(store, Tags.empty());
  }

  /**
   * Metrics of {@code store}.
   *
   * @param tags are added to all meters, for example the name of the cluster
   */
  public ReplistoreMetrics(ReplicatedStore store, Iterable<Tag> tags) {
    this.store = store;
    this.tags = Tags.of("member", store.cluster().self().name()).and(tags);
  }

  /**
   * Registers the meters. They replace those of another store with the same tags, such as after a
   * member is reopened; so stores that are open at the same time need distinct tags.
   */
  @Override
  public void bindTo(MeterRegistry registry) {
    MetricsCache metrics = new MetricsCache(store);
    MemberMeters meters = new MemberMeters(metrics, registry, tags);
    RecipeMeters recipes = new RecipeMeters(store, metrics);
    if (isClient()) {
      MeterTable.ofClient().forEach(meters::bind);
    } else {
      // A gateway may be opened later.
      MeterTable.ofMember(List.of("peer", "gateway")).forEach(meters::bind);
      recipes.bindProblems(registry, tags);
      FollowerMeters followers =
          new FollowerMeters(store.cluster().self(), metrics, registry, tags);
      subscriptions.add(store.cluster().addMembershipListener(followers));
    }
    recipes.bindTo(registry, tags);
    subscriptions.add(recipes);
    LocalJobs.of(store).ifPresent(jobs -> bind(new JobMeters(jobs, tags), registry));
    subscriptions.add(store.monitoring().addTimingListener(new TimingMeters(registry, tags)));
  }

  private void bind(JobMeters jobs, MeterRegistry registry) {
    jobs.bindTo(registry);
    subscriptions.add(jobs::close);
  }

  private boolean isClient() {
    try {
      return store.status().role() == Role.CLIENT;
    } catch (StoreException e) {
      return false; // An open client always has a status.
    }
  }

  /**
   * Stops measuring requests and reading recipes. The meters stay in their registries, except for
   * those that exist only while this instance schedules a job.
   */
  @Override
  public void close() {
    subscriptions.forEach(Subscription::close);
  }
}
