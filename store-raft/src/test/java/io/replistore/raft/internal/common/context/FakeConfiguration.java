package io.replistore.raft.internal.common.context;

import io.replistore.core.internal.store.members.Incarnation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * A configuration without a log: changes commit immediately unless a test overrides the outcome.
 */
public final class FakeConfiguration implements LogConfiguration {
  public final Set<Incarnation> voters = new TreeSet<>();
  public final Set<Incarnation> learners = new TreeSet<>();
  public final List<String> changes = new ArrayList<>();

  /** The outcomes of the next changes; once it is empty, changes commit. */
  public final Deque<Result> results = new ArrayDeque<>();

  @Override
  public Optional<Content> content() {
    return Optional.of(new Content(Set.copyOf(voters), Set.copyOf(learners)));
  }

  @Override
  public CompletableFuture<Result> addLearner(Incarnation member) {
    return change("+" + member + "?", () -> learners.add(member));
  }

  @Override
  public CompletableFuture<Result> removeLearner(Incarnation member) {
    return change("-" + member + "?", () -> learners.remove(member));
  }

  @Override
  public CompletableFuture<Result> addVoter(Incarnation member) {
    return change("+" + member, () -> voters.add(member));
  }

  @Override
  public CompletableFuture<Result> removeVoter(Incarnation member) {
    return change("-" + member, () -> voters.remove(member));
  }

  private CompletableFuture<Result> change(String what, Runnable action) {
    changes.add(what);
    Result result = results.isEmpty() ? Result.DONE : results.remove();
    if (result == Result.DONE) {
      action.run();
    }
    return CompletableFuture.completedFuture(result);
  }
}
