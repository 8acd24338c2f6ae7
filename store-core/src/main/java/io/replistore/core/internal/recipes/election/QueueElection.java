package io.replistore.core.internal.recipes.election;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.ElectionOptions;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.LeaderHandler;
import io.replistore.api.coordination.LeaderListener;
import io.replistore.api.coordination.LeaderWorker;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.OwnView;
import io.replistore.api.kv.Sort;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An election as a queue of keys, in which the oldest key leads. */
public record QueueElection(String name, SessionSource sessions, RecipeKeys keys)
    implements Election {
  @Override
  public Candidacy join(Bytes value, CandidateListener listener) {
    return join(value, listener, UnaryOperator.identity());
  }

  @Override
  public Candidacy join(
      Bytes value, CandidateListener listener, UnaryOperator<ElectionOptions> options) {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(listener, "listener");
    ElectionOptions chosen =
        Objects.requireNonNull(options.apply(ElectionOptions.DEFAULT), "options");
    sessions.checkPermitted("join");
    sessions.checkUsable();
    Candidate candidate = new Candidate(name, sessions, keys, value, listener, chosen);
    candidate.start();
    if (!(listener instanceof OpenWork.PartOfJob)) {
      sessions.registry().work().add(name, candidate, candidate.settled());
    }
    return candidate;
  }

  @Override
  public LeaderWorker worker(LeaderHandler handler, UnaryOperator<ElectionOptions> options) {
    Objects.requireNonNull(handler, "handler");
    ElectionOptions chosen =
        Objects.requireNonNull(options.apply(ElectionOptions.DEFAULT), "options");
    sessions.checkPermitted("worker");
    sessions.checkUsable();
    return StoreLeaderWorker.start(this, handler, chosen);
  }

  @Override
  public Optional<Leader> leader() {
    List<KeyValue> first =
        sessions
            .store()
            .kv()
            .range(keys.all(), o -> o.sort(Sort.ascending(Sort.Target.CREATE_REVISION)).limit(1))
            .keyValues();
    return first.stream().findFirst().map(QueueElection::leader);
  }

  static Leader leader(KeyValue first) {
    return new Leader(first.value(), new FencingToken(first.createRevision().value()));
  }

  @Override
  public Subscription observe(LeaderListener listener) {
    Objects.requireNonNull(listener, "listener");
    LiveView candidates = sessions.store().watch().view(keys.all(), OwnView.OPTIONS);
    candidates.addListener(new LeaderObserver(listener));
    return candidates::close;
  }

  /**
   * Reports the oldest candidate in a view. Later candidates have higher create revisions, so the
   * leader moves backwards only after a repair. Called serially, like every view listener.
   */
  static final class LeaderObserver implements ViewListener {
    private final LeaderListener listener;
    private final SortedSet<KeyValue> candidates =
        new TreeSet<>(Comparator.comparing(KeyValue::createRevision).thenComparing(KeyValue::key));
    private boolean hasNotified;
    private Optional<Leader> reported = Optional.empty();

    LeaderObserver(LeaderListener listener) {
      this.listener = listener;
    }

    @Override
    public void onChanged(ViewUpdate update) {
      for (ViewChange change : update.changes()) {
        switch (change) {
          case ViewChange.Added(var now) -> candidates.add(now);
          case ViewChange.Removed(var before) -> candidates.remove(before);
          case ViewChange.Changed(var before, var now) -> {
            candidates.remove(before);
            candidates.add(now);
          }
        }
      }
      report();
    }

    /** An election without candidates has no change to report. */
    @Override
    public void onReady(ViewSnapshot snapshot) {
      report();
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      listener.onClosed(failure);
    }

    private void report() {
      Optional<Leader> now = candidates.stream().findFirst().map(QueueElection::leader);
      if (!hasNotified || !now.equals(reported)) {
        hasNotified = true;
        reported = now;
        listener.onLeader(now);
      }
    }
  }
}
