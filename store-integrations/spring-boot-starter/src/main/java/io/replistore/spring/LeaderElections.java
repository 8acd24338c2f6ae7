package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.kv.Compare;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * The elections in which this instance takes part: those of {@link OnLeader}, those in the property
 * {@code replistore.elections}, and those that were {@link #join}ed. Publishes {@link
 * LeadershipGranted} and {@link LeadershipRevoked}.
 *
 * <p>Takes part from the start of the application until its web server has ended. Safe for use by
 * many threads.
 */
public final class LeaderElections implements SmartLifecycle, DisposableBean {
  /**
   * Below the web server's, which Spring Boot keeps within the last 2,048: what has a lower phase
   * stops later.
   */
  static final int PHASE = DEFAULT_PHASE - 4096;

  /** As long as Spring Boot waits for its beans, if nothing else is configured. */
  private static final long FAREWELL_SECONDS = 30;

  private final ReplicatedStore store;
  private final ApplicationEventPublisher events;
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  // @GuardedBy("this")
  private final Map<String, Candidacy> candidacies = new HashMap<>();

  /** What was won last, by election. Listeners may need it before there is a candidacy to ask. */
  private final Map<String, Leadership> won = new ConcurrentHashMap<>();

  private volatile boolean running;

  /**
   * Makes it, for an application that wants a bean of its own.
   *
   * @param names elections in which this instance takes part from the start
   */
  public LeaderElections(
      ReplicatedStore store, ApplicationEventPublisher events, Collection<String> names) {
    this.store = store;
    this.events = events;
    this.names.addAll(names);
  }

  /** Takes part in {@code election} too. Does not block; does nothing if it already does. */
  public synchronized void join(String election) {
    names.add(election);
    if (running && !candidacies.containsKey(election)) {
      candidacies.put(election, stand(election));
    }
  }

  /** The names of the application's elections, sorted. Never blocks. */
  List<String> names() {
    return names.stream().sorted().toList();
  }

  private Candidacy stand(String election) {
    String self = store.cluster().self().name();
    return store.coordination().election(election).join(self, new Publisher(election));
  }

  /** The leadership of this instance; empty if it does not lead. Never blocks. */
  public Optional<Leadership> leadership(String election) {
    return Optional.ofNullable(won.get(election)).filter(Leadership::isHeld);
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
        .orElseThrow(() -> new HoldLostException(LossReason.DELETED));
  }

  @Override
  public void start() {
    running = true;
    names.forEach(this::join);
  }

  /**
   * Gives up all leaderships, so that others need not wait until the leases have ended. Returns
   * when that was published: a moment later there may be nobody left to hear it. Only a listener of
   * these events does not wait for itself when it calls this.
   */
  @Override
  public void stop() {
    try {
      leave().get(FAREWELL_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      // A listener is slow; the end of the application need not wait for it.
    }
  }

  /** The same at the end of the application, where Spring knows how long to wait. */
  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?> unused = leave().whenComplete((told, failure) -> callback.run());
  }

  /** Completed when all listeners have heard that this instance leads no more. */
  private CompletableFuture<Void> leave() {
    return CompletableFuture.allOf(
        takeAll().stream().map(Candidacy::withdraw).toArray(CompletableFuture<?>[]::new));
  }

  /** Only one caller gets them: listeners that stop this at once do not wait for each other. */
  private synchronized List<Candidacy> takeAll() {
    running = false;
    List<Candidacy> all = List.copyOf(candidacies.values());
    candidacies.clear();
    return all;
  }

  /** A context whose start fails late destroys its beans without stopping them. */
  @Override
  public void destroy() {
    stop();
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  private final class Publisher implements CandidateListener {
    private final String election;

    Publisher(String election) {
      this.election = election;
    }

    @Override
    public void onElected(Leadership leadership) {
      won.put(election, leadership);
      events.publishEvent(new LeadershipGranted(election, leadership));
    }

    @Override
    public void onRevoked(LossReason reason) {
      events.publishEvent(new LeadershipRevoked(election, reason));
    }
  }
}
