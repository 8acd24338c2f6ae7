package io.replistore.raft.internal.common.context;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The configuration of the Raft log: which members vote, and which only receive it. Only the leader
 * can read and change it. Each change adds or removes a single voter, so every old quorum has a
 * member in common with every new quorum. Therefore a read index is also correct during a change,
 * no matter which of the two configurations is used to count.
 */
public interface LogConfiguration {
  /** The current configuration; empty if this member is not the leader. */
  Optional<Content> content();

  /** Lets a member receive the log. */
  CompletableFuture<Result> addLearner(Incarnation member);

  CompletableFuture<Result> removeLearner(Incarnation member);

  /** Adds a voter, which must not be in the configuration yet, as soon as it has caught up. */
  CompletableFuture<Result> addVoter(Incarnation member);

  CompletableFuture<Result> removeVoter(Incarnation member);

  /**
   * The configuration.
   *
   * @param voters the members that vote
   * @param learners the members that only receive the log
   */
  record Content(Set<Incarnation> voters, Set<Incarnation> learners) {
    /** The incarnation of {@code id} that is a voter, if any. */
    public Optional<Incarnation> voter(MemberId id) {
      return find(voters, id);
    }

    /** The incarnation of {@code id} that is a learner, if any. */
    public Optional<Incarnation> learner(MemberId id) {
      return find(learners, id);
    }

    private static Optional<Incarnation> find(Set<Incarnation> all, MemberId id) {
      return all.stream().filter(one -> one.id().equals(id)).findAny();
    }
  }

  enum Result {
    /** The change is committed. */
    DONE,
    /** Another change is in progress; retry later. */
    BUSY,
    /** The member does not have enough of the log, or cannot be reached. */
    NOT_CAUGHT_UP,
    /** This member is no longer the leader; the change may or may not be committed. */
    LOST
  }
}
