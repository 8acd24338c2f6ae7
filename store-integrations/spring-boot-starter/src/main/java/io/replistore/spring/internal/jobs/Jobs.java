package io.replistore.spring.internal.jobs;

import io.replistore.api.cluster.Subscription;
import io.replistore.core.internal.recipes.job.ownership.GroupStatus;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.InstanceStates;
import io.replistore.core.internal.recipes.job.schedule.JobExecutor;
import io.replistore.core.internal.recipes.job.schedule.JobRunner;
import io.replistore.core.internal.recipes.job.schedule.JobSetup;
import io.replistore.core.internal.recipes.job.schedule.JobStatus;
import io.replistore.core.internal.recipes.job.schedule.JobStore;
import io.replistore.core.internal.recipes.job.schedule.LoggingExecutor;
import io.replistore.spring.LeaderElections;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * The jobs of an application context. It passes the context's liveness state on to them, so that a
 * broken instance hands them over. Thread-safe.
 */
public final class Jobs
    implements ApplicationContextAware, ApplicationListener<AvailabilityChangeEvent<?>> {
  private final ObjectProvider<LeaderElections> elections;
  private final Function<LeaderElections, @Nullable JobRegistry> registryOf;
  private final ObjectProvider<JobLifecycle> groups;
  private final Map<JobScope, Ownership> ownerships = new ConcurrentHashMap<>();
  private final Map<JobHost, JobStore> stores = new ConcurrentHashMap<>();
  private final Map<String, Entry> scheduled = new ConcurrentSkipListMap<>();
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private final Set<String> ids = ConcurrentHashMap.newKeySet();
  private final Set<String> paused = ConcurrentHashMap.newKeySet();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final List<Supplier<List<String>>> problemSources = new CopyOnWriteArrayList<>();
  private volatile BooleanSupplier isClosing = () -> true;

  /** For the ID of a cancelled job: completes when a successor may take over its records. */
  private final Map<String, CompletableFuture<?>> vacating = new ConcurrentHashMap<>();

  /** A scheduled job. */
  private static final class Entry {
    final JobSetup setup;
    final SpringTask task;
    final JobRunner runner;

    /** Whether it is cancelled only to be scheduled again, which is no pause. */
    volatile boolean isReplaced;

    Entry(JobSetup setup, SpringTask task, JobRunner runner) {
      this.setup = setup;
      this.task = task;
      this.runner = runner;
    }
  }

  /**
   * Looks nothing up yet.
   *
   * @param registryOf returns null for a mock
   */
  public Jobs(
      ObjectProvider<LeaderElections> elections,
      Function<LeaderElections, @Nullable JobRegistry> registryOf,
      ObjectProvider<JobLifecycle> groups) {
    this.elections = elections;
    this.registryOf = registryOf;
    this.groups = groups;
  }

  /** Empty without a store. */
  Optional<Ownership> ownership(JobScope scope) {
    Ownership known = ownerships.get(scope);
    if (known != null) {
      return Optional.of(known);
    }
    Optional<JobRegistry> registry =
        switch (scope.kind()) {
          case LEADER -> Optional.ofNullable(elections.getIfAvailable()).map(registryOf);
          case PARTITIONS ->
              Optional.ofNullable(groups.getIfAvailable()).map(JobLifecycle::registry);
        };
    return registry.map(found -> ownerships.computeIfAbsent(scope, found::of));
  }

  JobStore storeOf(JobHost host) {
    return stores.computeIfAbsent(
        host,
        first -> {
          host.onClose(() -> forgetPausesOfFailedStart(host));
          return new JobStore(host);
        });
  }

  /** A start that fails cancels the jobs and destroys the beans, but never closes the context. */
  private void forgetPausesOfFailedStart(JobHost host) {
    if (!isClosing.getAsBoolean()) {
      paused.forEach(storeOf(host).instances()::onScheduled);
    }
  }

  List<JobRegistry> electionRegistries() {
    return elections.stream().map(registryOf).filter(Objects::nonNull).toList();
  }

  void interruptRuns() {
    electionRegistries().forEach(JobRegistry::interruptRuns);
    groups.forEach(all -> all.registry().interruptRuns());
  }

  /**
   * Starts a job, named {@code Class.method}. Further ones of that name get {@code #2} and so on.
   */
  Optional<ScheduledFuture<?>> schedule(
      SpringTask task,
      JobDefinition definition,
      BiFunction<SpringTask, JobSetup, JobRunner> create) {
    Ownership ownership = ownership(definition.scope()).orElse(null);
    if (ownership == null) {
      return Optional.empty();
    }
    String base = nameOf(task.type(), task.method());
    JobStore store = storeOf(ownership.host());
    String name = claim(base, names::add);
    // Counted per election or group, so that the jobs of others cannot change a stored key.
    String id = claim(JobStore.idOf(definition.scope(), base), ids::add);
    JobHost host = ownership.host();
    JobExecutor executor =
        host.threads().isInline()
            ? LoggingExecutor.inline(name, host)
            : task.executor(host::offload);
    JobSetup setup =
        new JobSetup(
            name, id, task, executor, ownership, store, definition.catchUp(), /* isShared= */ true);
    JobRunner job = create.apply(task, setup);
    Optional<Future<?>> keepAlive = Optional.ofNullable(task.keepSchedulerAlive());
    Entry entry = new Entry(setup, task, job);
    scheduled.put(name, entry);
    store.instances().onScheduled(id);
    // An earlier start would take the predecessor's run for an interrupted one, and repeat it.
    CompletableFuture<?> started =
        vacating.getOrDefault(id, CompletableFuture.completedFuture(null)).thenRun(job::start);
    listeners.forEach(Runnable::run);
    return Optional.of(
        new JobFuture(
            job::delay,
            interrupt -> {
              job.cancel(interrupt);
              keepAlive.ifPresent(idle -> idle.cancel(false));
              // An interrupt also drops a queued run, whose end is then never reported.
              remove(entry, interrupt ? started : CompletableFuture.allOf(started, job.vacated()));
            }));
  }

  private void remove(Entry entry, CompletableFuture<?> vacated) {
    JobSetup setup = entry.setup;
    if (scheduled.remove(setup.name(), entry)) {
      if (!entry.isReplaced) {
        onPaused(setup);
      }
      vacating.put(setup.id(), vacated);
      var _ = vacated.thenRun(() -> vacating.remove(setup.id(), vacated));
      names.remove(setup.name());
      ids.remove(setup.id());
      listeners.forEach(Runnable::run);
    }
  }

  private void onPaused(JobSetup setup) {
    if (!isClosing.getAsBoolean() && !setup.ownership().host().isClosed()) {
      paused.add(setup.id());
      setup.store().instances().onSwitchedOff(setup.id());
    }
  }

  /**
   * Announces that another instance of {@code bean} takes its jobs over, with the ticks that fall
   * due meanwhile.
   *
   * @return what to call once that instance exists; it pauses the jobs that are now disabled
   */
  public Runnable beginReplacement(Object bean) {
    List<Entry> own = scheduled.values().stream().filter(job -> job.task.belongsTo(bean)).toList();
    own.forEach(job -> job.isReplaced = true);
    return () ->
        own.stream()
            .map(job -> job.setup)
            .filter(setup -> !ids.contains(setup.id()))
            .forEach(this::onPaused);
  }

  /** Records that the schedules of a method are disabled on this instance. */
  void onDisabled(Ownership ownership, Class<?> type, Method method) {
    String base = JobStore.idOf(ownership.scope(), nameOf(type, method));
    Set<String> taken = new HashSet<>();
    InstanceStates instances = storeOf(ownership.host()).instances();
    JobMethods.schedules(method)
        .forEach(schedule -> instances.onSwitchedOff(claim(base, taken::add)));
  }

  private static String nameOf(Class<?> type, Method method) {
    return ClassUtils.getShortName(type) + "." + method.getName();
  }

  private static String claim(String base, Predicate<String> tryClaim) {
    String name = base;
    for (int number = 2; !tryClaim.test(name); number++) {
      name = base + "#" + number;
    }
    return name;
  }

  /** The scheduled jobs, sorted by name. */
  public List<JobStatus> statuses() {
    return scheduled.values().stream().map(job -> job.runner.status()).toList();
  }

  /** Calls {@code listener} after a job is scheduled or cancelled. */
  public Subscription onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** What keeps this instance from running or recording its jobs. Never blocks. */
  public List<String> problems() {
    return Stream.of(
            stores.keySet().stream().flatMap(host -> host.fitness().problem().stream()),
            statuses().stream()
                .flatMap(
                    job -> job.events().problem().map(text -> job.name() + " " + text).stream()),
            problemSources.stream().flatMap(source -> source.get().stream()))
        .flatMap(Function.identity())
        .toList();
  }

  /** Adds to {@link #problems}. The source must not block. */
  public void addProblemSource(Supplier<List<String>> source) {
    problemSources.add(source);
  }

  public List<String> electionNames() {
    return electionRegistries().stream()
        .flatMap(all -> all.joined().stream())
        .map(election -> election.scope().name())
        .toList();
  }

  /** The status of each partition group, sorted by name. Never blocks. */
  public Map<String, GroupStatus> groupStatuses() {
    Map<String, GroupStatus> statuses = new TreeMap<>();
    groups.forEach(all ->
        all.registry()
            .joined()
            .forEach(group -> statuses.put(group.scope().name(), group.groupStatus())));
    return statuses;
  }

  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
    if (event.getState() instanceof LivenessState state) {
      stores.keySet().forEach(host -> host.fitness().setBroken(state == LivenessState.BROKEN));
    }
  }

  @Override
  public void setApplicationContext(ApplicationContext context) {
    if (context instanceof ConfigurableApplicationContext closeable) {
      isClosing = closeable::isClosed;
    }
  }

  /**
   * Starts the upkeep of the records, also without jobs, so that those of removed jobs are deleted.
   */
  void start() {
    electionRegistries().forEach(registry -> storeOf(registry.host()));
  }
}
