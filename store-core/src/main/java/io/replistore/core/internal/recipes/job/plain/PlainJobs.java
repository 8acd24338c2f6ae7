package io.replistore.core.internal.recipes.job.plain;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.core.internal.recipes.job.ownership.ElectionEvents;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobSite;
import io.replistore.core.internal.recipes.job.ownership.JobThreads;
import io.replistore.core.internal.recipes.job.schedule.JobStore;
import io.replistore.core.internal.recipes.runtime.ManagedWork;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The jobs that the application has scheduled on one store. The jobs of one session share a {@link
 * JobHost}, and so a name. A job whose namesake is still draining needs a second host, because the
 * two then compete like instances. Thread-safe.
 */
public final class PlainJobs {
  @GuardedBy("this")
  private final List<Instance> instances = new ArrayList<>();

  /** The jobs that have not begun to stop. */
  private final Set<Identity> scheduled = ConcurrentHashMap.newKeySet();

  private final Set<PlainJob> open = ConcurrentHashMap.newKeySet();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** A host, and the names of its jobs. It is closed with the last one. */
  record Instance(SessionSource sessions, JobHost host, JobStore store, Set<String> names) {}

  /** {@code session} is empty for the default session. */
  private record Identity(Bytes namespace, Optional<SessionLease> session, String name) {
    static Identity of(SessionSource sessions, String name) {
      return new Identity(
          sessions.store().prefix(),
          sessions instanceof BoundSession own ? Optional.of(own.sessionLease()) : Optional.empty(),
          name);
    }
  }

  private PlainJobs() {}

  public static PlainJobs of(SessionRegistry registry) {
    return registry.common(
        PlainJobs.class,
        () -> {
          PlainJobs jobs = new PlainJobs();
          registry.onClose(() -> jobs.open.forEach(PlainJob::abort));
          return jobs;
        });
  }

  /** Schedules a job with the sessions of {@code recipes}. */
  public ScheduledJob schedule(
      SessionRecipes recipes,
      SessionSource sessions,
      String name,
      Schedule schedule,
      JobHandler handler,
      JobOptions options) {
    if (name.isEmpty()) {
      throw new InvalidArgumentException("name", name, "must not be empty");
    }
    Objects.requireNonNull(handler, "handler");
    Objects.requireNonNull(options, "options");
    sessions.checkPermitted("schedule");
    sessions.checkUsable();
    AtomicBoolean hasStarted = new AtomicBoolean();
    return ManagedWork.start(() ->
        start(recipes, sessions, name, schedule, handler, options, hasStarted.getAndSet(true))
            ::close)
        ::close;
  }

  private ScheduledJob start(
      SessionRecipes recipes,
      SessionSource sessions,
      String name,
      Schedule schedule,
      JobHandler handler,
      JobOptions options,
      boolean isRestart) {
    Identity identity = Identity.of(sessions, name);
    if (!scheduled.add(identity)) {
      throw new InvalidArgumentException(
          "name",
          name,
          "belongs to an open job of this session and namespace, and only one of them would run; close that job first, or choose another name");
    }
    Runnable onStop = () -> scheduled.remove(identity);
    Instance instance = acquire(recipes, sessions, name);
    PlainJob job;
    try {
      job = new PlainJob(instance, name, schedule, handler, options, onStop, this::onEnded);
    } catch (Throwable e) {
      onStop.run();
      var _ = release(instance, name);
      throw e;
    }
    open.add(job);
    job.start(isRestart);
    listeners.forEach(Runnable::run);
    return job;
  }

  private synchronized Instance acquire(
      SessionRecipes recipes, SessionSource sessions, String name) {
    for (Instance instance : instances) {
      if (instance.sessions().equals(sessions) && instance.names().add(name)) {
        return instance;
      }
    }
    JobHost host =
        new JobHost(
            JobSite.of(recipes, sessions),
            JobThreads.of(sessions.context()),
            ElectionEvents.NONE,
            JobHost.undecidedWaitFor(sessions.registry().defaults().ttl()));
    JobStore store = JobStore.plain(host);
    Instance added = new Instance(sessions, host, store, new HashSet<>(Set.of(name)));
    instances.add(added);
    return added;
  }

  private CompletableFuture<?> onEnded(PlainJob job) {
    open.remove(job);
    listeners.forEach(Runnable::run);
    return release(job.instance(), job.name());
  }

  private CompletableFuture<?> release(Instance instance, String name) {
    synchronized (this) {
      instance.names().remove(name);
      if (!instance.names().isEmpty()) {
        return CompletableFuture.completedFuture(null);
      }
      instances.removeIf(other -> other.host() == instance.host());
    }
    return instance.host().close();
  }

  /** The open jobs of the namespace with that prefix, without those of namespaces inside it. */
  public LocalJobs in(Bytes prefix) {
    return new LocalJobs() {
      private Stream<PlainJob> all() {
        return open.stream()
            .filter(job -> job.instance().sessions().store().prefix().equals(prefix));
      }

      @Override
      public List<Job> jobs() {
        return all().<Job>map(PlainJob::status).toList();
      }

      @Override
      public List<Group> groups() {
        return all().flatMap(job -> job.groups().stream()).toList();
      }

      @Override
      public Subscription onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
      }
    };
  }
}
