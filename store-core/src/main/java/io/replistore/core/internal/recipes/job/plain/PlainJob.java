package io.replistore.core.internal.recipes.job.plain;

import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.JobRun;
import io.replistore.api.coordination.LossListener;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.internal.job.LocalJobs;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.DaemonPool;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.job.ownership.FencedRun;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.JobShutdown;
import io.replistore.core.internal.recipes.job.ownership.LocalGroup;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.DueRun;
import io.replistore.core.internal.recipes.job.schedule.InstanceStates;
import io.replistore.core.internal.recipes.job.schedule.JobExecutor;
import io.replistore.core.internal.recipes.job.schedule.JobRunner;
import io.replistore.core.internal.recipes.job.schedule.JobSetup;
import io.replistore.core.internal.recipes.job.schedule.JobStatus;
import io.replistore.core.internal.recipes.job.schedule.JobStore;
import io.replistore.core.internal.recipes.job.schedule.LoggingExecutor;
import io.replistore.core.internal.recipes.job.schedule.Ticks;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.session.BoundSession;
import io.replistore.core.time.Ticker;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One scheduled job with an election or a partition group of its own, from its start to its end.
 */
final class PlainJob implements ScheduledJob, OpenWork.Work {
  private static final Log log = Slf4jLog.of(PlainJob.class);

  private final PlainJobs.Instance instance;
  private final String name;
  private final String id;
  private final JobHandler handler;
  private final JobOptions options;
  private final JobRegistry registry;
  private final Ownership ownership;
  private final DaemonPool thread;
  private final JobRunner runner;
  private final Runnable onStop;
  private final Function<PlainJob, CompletableFuture<?>> onEnded;
  private final AtomicBoolean isStopping = new AtomicBoolean();

  /** Completes when no run is left, or when the store no longer lets this instance hand over. */
  private final CompletableFuture<Void> left = new CompletableFuture<>();

  private final CompletableFuture<?> ended = left.thenCompose(none -> end());
  private final CompletableFuture<Throwable> scheduleFailure = new CompletableFuture<>();
  private final BlockedRecipes.Status status;
  private volatile Subscription sessionLoss = () -> {};

  PlainJob(
      PlainJobs.Instance instance,
      String name,
      Schedule schedule,
      JobHandler handler,
      JobOptions options,
      Runnable onStop,
      Function<PlainJob, CompletableFuture<?>> onEnded) {
    JobHost host = instance.host();
    JobScope scope =
        options.partitions() == 0
            ? JobScope.election("job:" + name)
            : JobScope.group("job:" + name, options.partitions());
    String shown = name.replace(':', '_'); // The last colon of an ID precedes the name.
    Ticks ticks =
        schedule.interval().isPresent()
            ? null
            : ScheduleTicks.of(schedule, host.now(), scheduleFailure::complete);
    this.instance = instance;
    this.status = host.newStatus("the job", name);
    this.name = name;
    this.id = JobStore.idOf(scope, shown);
    this.handler = handler;
    this.options = options;
    this.onStop = onStop;
    this.onEnded = onEnded;
    this.registry = new JobRegistry(() -> host);
    this.ownership = registry.of(scope);
    this.thread = new DaemonPool("replistore-job-" + MessageText.line(name), 1, 1, () -> {});
    JobExecutor executor =
        host.threads().isInline()
            ? LoggingExecutor.inline(name, host)
            : new LoggingExecutor(name, thread, /* isInline= */ false);
    JobSetup setup =
        new JobSetup(
            shown,
            id,
            this::call,
            executor,
            ownership,
            instance.store(),
            options.catchUp(),
            /* isShared= */ false);
    this.runner =
        ticks == null
            ? JobRunner.every(setup, schedule.interval().orElseThrow())
            : JobRunner.ticking(setup, ticks, host.clock());
  }

  PlainJobs.Instance instance() {
    return instance;
  }

  String name() {
    return name;
  }

  JobStatus status() {
    return runner.status();
  }

  List<LocalJobs.Group> groups() {
    return LocalGroup.of(registry);
  }

  void start(boolean isRestart) {
    try {
      if (isRestart) {
        ownership.onRestart();
      }
      instance.store().instances().announce();
      runner.start();
      registry.start();
      ownership.join();
      instance.sessions().registry().work().add(name, this, ended);
      var _ = scheduleFailure.thenAcceptAsync(this::onScheduleFailure, instance.host()::offload);
      if (instance.sessions() instanceof BoundSession own) {
        sessionLoss = own.sessionLease().loss().add(reason -> abort());
      }
    } catch (RuntimeException | Error e) {
      abort();
      throw e;
    }
  }

  /** Without due times the job cannot continue here, so another instance gets it. */
  private void onScheduleFailure(Throwable cause) {
    status.onBlocked(
        "it has ended on this instance, because its schedule threw "
            + StoreException.describe(cause));
    stop();
  }

  private boolean call(DueRun due) {
    try {
      due.execute(options.runTimeout(), run -> handler.run(new Call(run)));
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UndeclaredThrowableException(e);
    }
    return true;
  }

  /** The session or the store has ended, so there is nothing to hand over. Does not block. */
  void abort() {
    stop();
    ownership.evictRuns("its session has ended");
    left.complete(null);
  }

  @Override
  public void stop() {
    stopOnce();
  }

  @Override
  public Collection<Thread> threads() {
    return thread.threads();
  }

  @Override
  public Duration drainTimeout() {
    return options.drainTimeout();
  }

  @Override
  public void interrupt() {
    ownership.evictRuns("the job was closed");
  }

  private boolean stopOnce() {
    if (!isStopping.compareAndSet(false, true)) {
      return false;
    }
    onStop.run();
    registry.stop(() -> {});
    var _ = ownership.left().whenComplete((none, e) -> left.complete(null));
    return true;
  }

  private CompletableFuture<?> end() {
    sessionLoss.close();
    runner.cancel(false);
    ownership.close();
    instance.store().undeclare(id);
    thread.shutdown();
    Ticker ticker = instance.host().threads().ticker();
    return Deadline.after(InstanceStates.STOP_WAIT, ticker).limit(onEnded.apply(this));
  }

  @Override
  public void close() {
    status.close();
    // Without threads, the stop has done all that it can before this call returns.
    if (!stopOnce() || ownership.isInsideRun() || instance.host().threads().isInline()) {
      return;
    }
    JobShutdown.await(left, options.drainTimeout(), () -> {});
    boolean isInterrupted = Thread.interrupted();
    if (!left.isDone()) {
      interrupt();
      JobShutdown.await(
          left,
          JobShutdown.INTERRUPT_TIMEOUT.plus(JobShutdown.RELEASE_WAIT),
          () -> log.warn("closed a job before its hand-over job={}", MessageText.line(name, 300)));
    }
    if (left.isDone()) {
      JobShutdown.await(ended, InstanceStates.STOP_WAIT, () -> {});
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private record Call(FencedRun run) implements JobRun {
    @Override
    public Instant dueTime() {
      return run.due();
    }

    @Override
    public int partition() {
      return run.hold().number();
    }

    @Override
    public FencingToken token() {
      return run.hold().fenced().token();
    }

    @Override
    public Compare guard() {
      return run.hold().fenced().guard();
    }

    @Override
    public boolean isHeld() {
      return run.hold().isHeld();
    }

    @Override
    public Subscription onLost(LossListener listener) {
      return run.hold().fenced().onLost(listener);
    }
  }
}
