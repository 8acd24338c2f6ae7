package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.job.ownership.JobRegistry;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.ownership.JobShutdown;
import io.replistore.core.internal.recipes.job.ownership.JobThreads;
import io.replistore.core.internal.recipes.job.ownership.Ownership;
import io.replistore.core.internal.recipes.job.schedule.InstanceStates;
import io.replistore.spring.internal.jobs.JobLifecycle;
import io.replistore.spring.internal.jobs.JobSites;
import io.replistore.spring.internal.jobs.PublishedElections;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * The elections in which this instance is a candidate: those of {@link OnLeader}, those in the
 * property {@code replistore.elections}, and those that were {@link #join}ed. Publishes {@link
 * LeadershipGranted}, {@link LeadershipRevoked} and {@link ElectionJoinRejected}.
 *
 * <p>Participates from the start of the application, or an earlier {@link OnLeader} call, until its
 * web server has stopped and its {@link OnLeader} methods have returned. An election with scheduled
 * methods is left {@linkplain OnLeader earlier} if this instance cannot run them. Thread-safe.
 */
public final class LeaderElections implements SmartLifecycle, DisposableBean {
  private final JobRegistry registry;

  /**
   * For an application that declares its own bean.
   *
   * @param names the elections to join at startup
   */
  public LeaderElections(
      ReplicatedStore store, ApplicationEventPublisher events, Collection<String> names) {
    this(store, events, names, SessionOptions.DEFAULT.ttl(), JobThreads.system());
  }

  LeaderElections(
      ReplicatedStore store,
      ApplicationEventPublisher events,
      Collection<String> names,
      Duration sessionTtl,
      JobThreads threads) {
    JobHost host =
        new JobHost(
            JobSites.of(store),
            threads,
            new PublishedElections(events),
            JobHost.undecidedWaitFor(sessionTtl));
    this.registry = new JobRegistry(() -> host);
    names.forEach(this::join);
  }

  JobRegistry registry() {
    return registry;
  }

  /** Joins {@code election}, unless already joined. Does not block. */
  public void join(String election) {
    registry.of(JobScope.election(election)).join();
  }

  /**
   * The leadership of this instance; empty if it does not lead. Never blocks. Inside an {@link
   * OnLeader} method it stays empty once the leadership with which the call began is lost, even if
   * this instance is elected again.
   */
  public Optional<Leadership> leadership(String election) {
    return registry.find(election).flatMap(Ownership::leadership);
  }

  /** Whether this instance leads, as far as it knows. Never blocks. */
  public boolean isLeader(String election) {
    return leadership(election).isPresent();
  }

  /**
   * A condition for transactions that holds only while this instance leads.
   *
   * @throws HoldLostException if it does not lead
   */
  public Compare guard(String election) {
    return leadership(election)
        .map(Leadership::guard)
        .orElseThrow(() -> HoldLostException.notLeading(election, remedy(election)));
  }

  private String remedy(String election) {
    return registry.find(election).isPresent()
        ? "stop the leader's work until it is elected"
        : "it is not a candidate; check the name, or add it to replistore.elections";
  }

  @Override
  public void start() {
    registry.start();
  }

  /**
   * Starts no new {@link OnLeader} runs, and resigns each leadership when its running ones and the
   * listeners of {@link LeadershipRevoked} have returned. Blocks for at most 30 s. A job or
   * listener that calls this does not wait for its own election.
   */
  @Override
  public void stop() {
    registry.stop();
  }

  /** The same at shutdown, where Spring applies {@code timeout-per-shutdown-phase}. */
  @Override
  public void stop(Runnable callback) {
    registry.stop(callback);
  }

  /**
   * Interrupts the remaining jobs and waits up to 10 s for them, because closing the store releases
   * their leaderships. A context that fails late in its startup also calls this, without a stop.
   */
  @Override
  public void destroy() {
    registry.destroy();
    JobShutdown.await(registry.host().close(), InstanceStates.STOP_WAIT, () -> {});
  }

  @Override
  public boolean isRunning() {
    return registry.isRunning();
  }

  @Override
  public int getPhase() {
    return JobLifecycle.PHASE;
  }
}
