package io.replistore.raft.internal.io.jraft.node;

import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.LogConfiguration;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.shaded.alipay.sofa.jraft.Closure;
import io.replistore.raft.shaded.alipay.sofa.jraft.Node;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a Raft {@code node}, which is null before it has started. {@code emptyEntry}
 * proposes a no-op entry.
 */
public record JRaftConfiguration(
    Supplier<@Nullable JRaftNode> node, Ticker ticker, Runnable emptyEntry)
    implements LogConfiguration {
  private static final Duration ENTRIES_EVERY = Duration.ofMillis(50);

  @Override
  public Optional<Content> content() {
    JRaftNode running = node.get();
    if (running == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Content(members(running.node().listPeers()), members(running.node().listLearners())));
    } catch (IllegalStateException e) {
      // This member is not the leader.
      return Optional.empty();
    }
  }

  private static Set<Incarnation> members(List<PeerId> peers) {
    return peers.stream().map(PeerIds::incarnationAt).collect(Collectors.toSet());
  }

  @Override
  public CompletableFuture<Result> addLearner(Incarnation member) {
    return change((running, done) -> running.addLearners(one(member), done));
  }

  @Override
  public CompletableFuture<Result> removeLearner(Incarnation member) {
    return change((running, done) -> running.removeLearners(one(member), done));
  }

  @Override
  public CompletableFuture<Result> addVoter(Incarnation member) {
    CompletableFuture<Result> added =
        change((running, done) -> running.addPeer(PeerIds.of(member), done));
    ticker.schedule(ENTRIES_EVERY, () -> writeUntil(added));
    return added;
  }

  /**
   * Proposes empty entries until {@code added} completes. jraft only checks whether a new member
   * has caught up when that member acknowledges an entry. If it already has all entries and there
   * are no writes, the check would never run.
   */
  private void writeUntil(CompletableFuture<Result> added) {
    if (!added.isDone()) {
      emptyEntry.run();
      ticker.schedule(ENTRIES_EVERY, () -> writeUntil(added));
    }
  }

  @Override
  public CompletableFuture<Result> removeVoter(Incarnation member) {
    return change((running, done) -> running.removePeer(PeerIds.of(member), done));
  }

  private static List<PeerId> one(Incarnation member) {
    return List.of(PeerIds.of(member));
  }

  private CompletableFuture<Result> change(BiConsumer<Node, Closure> action) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    JRaftNode running = node.get();
    if (running == null) {
      result.complete(Result.LOST);
      return result;
    }
    try {
      action.accept(running.node(), status -> result.complete(resultOf(status)));
    } catch (IllegalArgumentException | IllegalStateException e) {
      // The member was added or removed since the caller read the configuration.
      result.complete(Result.BUSY);
    }
    return result;
  }

  private static Result resultOf(Status status) {
    if (status.isOk()) {
      return Result.DONE;
    }
    return switch (status.getRaftError()) {
      case EBUSY -> Result.BUSY;
      case ECATCHUP -> Result.NOT_CAUGHT_UP;
      default -> Result.LOST;
    };
  }
}
