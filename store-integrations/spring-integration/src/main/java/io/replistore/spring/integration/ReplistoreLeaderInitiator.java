package io.replistore.spring.integration;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.api.error.StoreException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.log.LogAccessor;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.leader.event.LeaderEventPublisher;

/**
 * Joins an election, and publishes the leader events of Spring Integration, so that endpoints with
 * a role start and stop with them. The name of the election is the role of the candidate. It
 * replaces {@code LockRegistryLeaderInitiator}, but does not poll.
 *
 * <p>{@link Candidate#onGranted} may do the leader's work: it runs on a dedicated thread, which is
 * interrupted when the leadership ends. If it throws, the instance resigns and joins again. On
 * {@link Context#yield} and {@link #stop}, the leadership is released only after {@code onGranted},
 * {@code onRevoked} and the listeners of {@code OnRevokedEvent} have returned. If the store rejects
 * the candidate, for example because it is full, {@code OnFailedToAcquireMutexEvent} is published.
 *
 * <p>The context in the granted and revoked events is a {@link LeadershipContext}, which has the
 * guard and the token.
 *
 * <pre>{@code
 * @Bean
 * ReplistoreLeaderInitiator leaderInitiator(ReplicatedStore store) {
 *   return new ReplistoreLeaderInitiator(
 *       store.coordination(), new DefaultCandidate("node-a", "billing"));
 * }
 * }</pre>
 */
public final class ReplistoreLeaderInitiator
    implements SmartLifecycle, DisposableBean, ApplicationEventPublisherAware {
  private static final LogAccessor log = new LogAccessor(ReplistoreLeaderInitiator.class);

  /** Spring's default timeout for a shutdown phase. */
  private static final long STOP_TIMEOUT_SECONDS = 30;

  private final SessionRecipes recipes;
  private final Candidate candidate;
  private final Context context = new CurrentContext();
  private LeaderEventPublisher events = new DefaultLeaderEventPublisher();
  private volatile @Nullable Listener listener;

  /**
   * Creates an initiator, which joins the election when it is started.
   *
   * @param recipes the coordination of the store, or a session with a different TTL
   * @param candidate is called like the listeners of the events
   */
  public ReplistoreLeaderInitiator(SessionRecipes recipes, Candidate candidate) {
    this.recipes = recipes;
    this.candidate = candidate;
  }

  @Override
  public void setApplicationEventPublisher(ApplicationEventPublisher publisher) {
    events = new DefaultLeaderEventPublisher(publisher);
  }

  @Override
  public synchronized void start() {
    if (listener == null) {
      Listener next = new Listener();
      next.candidacy = recipes.election(candidate.getRole()).join(candidate.getId(), next);
      listener = next;
    }
  }

  /**
   * Leaves the election. If this instance leads, this blocks until the candidate and the listeners
   * have returned and the leadership is released, for at most 30 s. If one of them calls this, it
   * does not wait.
   */
  @Override
  public void stop() {
    try {
      leave().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.warn(
          "the candidate or a listener has not returned within %d s, and may overlap with the next leader once the store closes role=%s"
              .formatted(STOP_TIMEOUT_SECONDS, candidate.getRole()));
    }
  }

  /** The same at shutdown, where Spring applies {@code timeout-per-shutdown-phase}. */
  @Override
  public void stop(Runnable callback) {
    var _ = leave().whenComplete((left, failure) -> callback.run());
  }

  private CompletableFuture<Void> leave() {
    Listener last;
    synchronized (this) {
      last = listener;
      listener = null;
    }
    return last == null ? CompletableFuture.completedFuture(null) : last.leave();
  }

  /** A context whose start fails late destroys its beans without stopping them. */
  @Override
  public void destroy() {
    stop();
  }

  @Override
  public boolean isRunning() {
    return listener != null;
  }

  /**
   * A context that follows this instance through all its leaderships, so it can be kept. While the
   * instance does not lead, also before the start and after the stop, {@code isLeader} is false and
   * {@code yield} does nothing.
   */
  public Context getContext() {
    return context;
  }

  /** Synchronized, because the candidate can be granted before {@link #start} has returned. */
  private synchronized Optional<LeadershipContext> latestLeadership() {
    return Optional.ofNullable(listener).flatMap(Listener::latestLeadership);
  }

  private final class CurrentContext implements Context {
    @Override
    public boolean isLeader() {
      return latestLeadership().filter(Context::isLeader).isPresent();
    }

    @Override
    public void yield() {
      latestLeadership().ifPresent(Context::yield);
    }

    @Override
    public String getRole() {
      return candidate.getRole();
    }
  }

  /** A leadership as Spring Integration sees it. */
  public static final class LeadershipContext implements Context {
    private final Leadership leadership;
    private final LeaderThread thread;

    LeadershipContext(Leadership leadership, LeaderThread thread) {
      this.leadership = leadership;
      this.thread = thread;
    }

    /** The leadership, which provides the guard and the fencing token. */
    public Leadership leadership() {
      return leadership;
    }

    @Override
    public boolean isLeader() {
      return !thread.isEnding() && leadership.isHeld();
    }

    /**
     * Does not block. The next leader is elected after this instance has published the revocation.
     */
    @Override
    public void yield() {
      thread.end();
    }

    @Override
    public String getRole() {
      return leadership.name();
    }
  }

  /** The context of a candidate that the store has rejected. */
  private record RejectedContext(String role) implements Context {
    @Override
    public boolean isLeader() {
      return false;
    }

    @Override
    public String getRole() {
      return role;
    }
  }

  /** One candidacy, from a start to the next stop. */
  private final class Listener implements CandidateListener {
    private volatile @Nullable Candidacy candidacy;

    @GuardedBy("this")
    private @Nullable LeaderThread thread;

    @GuardedBy("this")
    private boolean leaving;

    @Override
    public synchronized void onElected(Leadership leadership) {
      if (!leaving) {
        LeaderThread next =
            new LeaderThread(ReplistoreLeaderInitiator.this, candidate, events, leadership);
        next.start();
        thread = next;
      }
    }

    /** Blocks, so that the candidate only joins again when its previous work has ended. */
    @Override
    public void onRevoked(LossReason reason) {
      LeaderThread last;
      synchronized (this) {
        last = thread;
      }
      if (last != null) {
        last.end();
        last.awaitRevoked();
      }
    }

    @Override
    public void onJoinRejected(StoreException cause) {
      String role = candidate.getRole();
      events.publishOnFailedToAcquire(
          ReplistoreLeaderInitiator.this, new RejectedContext(role), role);
    }

    synchronized Optional<LeadershipContext> latestLeadership() {
      return Optional.ofNullable(thread).map(LeaderThread::context);
    }

    CompletableFuture<Void> leave() {
      LeaderThread last;
      synchronized (this) {
        leaving = true;
        last = thread;
      }
      Candidacy joined = Objects.requireNonNull(candidacy);
      if (last == null) {
        return joined.withdraw();
      }
      last.end();
      CompletableFuture<Void> left = last.revoked().thenCompose(none -> joined.withdraw());
      return last.isCurrentThread() ? CompletableFuture.completedFuture(null) : left;
    }
  }
}
