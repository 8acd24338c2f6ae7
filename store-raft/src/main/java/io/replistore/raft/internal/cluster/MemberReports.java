package io.replistore.raft.internal.cluster;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.health.MemberState;
import io.replistore.core.members.Incarnation;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.Ticker;
import io.replistore.core.util.Futures;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.MemberContext;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.ReportResponse;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks members how they are doing, and remembers what they said last. */
public final class MemberReports {
  /** How long a member may take to answer, if the election timeout is shorter. */
  private static final Duration TIMEOUT_MIN = Duration.ofMillis(500);

  private final Members members;
  private final LeaderCalls calls;
  private final Supplier<MemberReport> own;
  private final LongSupplier ownCommittedIndex;
  private final Ticker ticker;
  private final Duration timeout;
  private final Predicate<MemberId> hasVote;
  private final Runnable onRemoved;
  private final Map<MemberId, Heard> heard = new ConcurrentHashMap<>();

  /**
   * The last answer of a member.
   *
   * @param response its last answer; null if it never answered
   * @param answeredNanos when it last answered
   * @param error why the last attempt to ask it failed; null if it answered
   */
  record Heard(@Nullable ReportResponse response, long answeredNanos, @Nullable String error) {
    Optional<MemberReport> report() {
      return Optional.ofNullable(response).map(ReportResponse::report);
    }
  }

  /**
   * Makes it.
   *
   * @param own what this member says of itself; takes time, as all files of the data are measured
   * @param ownCommittedIndex the last log entry that this member knows to be committed
   * @param hasVote whether a voter that answers can vote: not if it has come back without its data
   * @param onRemoved is told when another member says that this one was removed
   */
  public MemberReports(
      MemberContext context,
      Supplier<MemberReport> own,
      LongSupplier ownCommittedIndex,
      Predicate<MemberId> hasVote,
      Runnable onRemoved) {
    this.members = context.members();
    this.calls = context.calls();
    this.own = own;
    this.ownCommittedIndex = ownCommittedIndex;
    this.ticker = context.ticker();
    this.timeout = Collections.max(List.of(TIMEOUT_MIN, context.config().electionTimeout()));
    this.hasVote = hasVote;
    this.onRemoved = onRemoved;
  }

  /** What this member says of itself to {@code asker}. */
  public ReportResponse answer(Incarnation asker) {
    MemberTable table = members.table();
    boolean isGone = table.removed().contains(asker.id()) || table.replaced().contains(asker);
    return new ReportResponse(own.get(), isGone);
  }

  long ownCommittedIndex() {
    return ownCommittedIndex.getAsLong();
  }

  /** What was heard of a member, if it was asked. */
  Optional<Heard> heard(MemberId id) {
    return Optional.ofNullable(heard.get(id));
  }

  /** The state that {@code id} reported, if it responded to the last request. */
  Optional<MemberState> state(MemberId id) {
    return heard(id)
        .filter(last -> last.error() == null)
        .map(Heard::response)
        .flatMap(ReportResponse::state);
  }

  boolean isIn(MemberId id, MemberState state) {
    return state(id).equals(Optional.of(state));
  }

  /** Forgets all members that are not in {@code ids}. */
  void keepOnly(Set<MemberId> ids) {
    heard.keySet().retainAll(ids);
  }

  /** How long a member may take to answer. */
  Duration timeout() {
    return timeout;
  }

  /**
   * Asks {@code ids}, this member among them if it is one of them.
   *
   * @return those that answer and serve: as soon as there are {@code enough}, or all after {@code
   *     timeout}
   */
  CompletableFuture<Set<MemberId>> answering(List<MemberId> ids, int enough, Duration timeout) {
    Set<MemberId> answering = ConcurrentHashMap.newKeySet();
    CompletableFuture<Set<MemberId>> known = new CompletableFuture<>();
    CompletableFuture<?>[] asked =
        ids.stream()
            .map(id -> serving(id, timeout))
            .map(
                one ->
                    one.thenAccept(
                        serving -> {
                          serving.ifPresent(answering::add);
                          if (answering.size() >= enough) {
                            known.complete(Set.copyOf(answering));
                          }
                        }))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture<?> unused =
        CompletableFuture.allOf(asked)
            .whenComplete((all, error) -> known.complete(Set.copyOf(answering)));
    return known;
  }

  /** Whether {@code id} has answered the last question, and serves. */
  boolean isServing(MemberId id) {
    Heard last = heard.get(id);
    return last != null && last.error() == null && isServing(id, last.response());
  }

  /** The member itself if it answers and serves. */
  private CompletableFuture<Optional<MemberId>> serving(MemberId id, Duration timeout) {
    return ask(id, timeout)
        .handle((response, error) -> isServing(id, response) ? Optional.of(id) : Optional.empty());
  }

  /** Nothing can be committed with a voter that has lost its vote, though it answers. */
  private boolean isServing(MemberId id, @Nullable ReportResponse response) {
    return response != null
        && response.report().failure().isEmpty()
        && (hasVote.test(id) || !members.voters().contains(id));
  }

  /** Asks {@code id}; fails if it does not answer in time. */
  CompletableFuture<ReportResponse> ask(MemberId id) {
    return ask(id, timeout);
  }

  /** The same, but waits for {@code limit}. */
  CompletableFuture<ReportResponse> ask(MemberId id, Duration limit) {
    if (id.equals(members.self())) {
      return CompletableFuture.completedFuture(answer(members.incarnation(id)));
    }
    CompletableFuture<ReportResponse> answered;
    try {
      answered =
          calls
              .call(id, RpcCodec.Kind.REPORT, RpcCodec.encodeMember(members.self()), limit)
              .thenCompose(MemberReports::read);
    } catch (IllegalArgumentException e) {
      // The member was removed in the meantime.
      answered = CompletableFuture.failedFuture(e);
    }
    return answered.whenComplete((response, error) -> remember(id, response, error));
  }

  private static CompletableFuture<ReportResponse> read(RpcCodec.Answer answer) {
    if (answer instanceof RpcCodec.Answer.Done done) {
      return CompletableFuture.completedFuture(HealthCodec.decodeResponse(done.payload().bytes()));
    }
    StoreException failure =
        answer instanceof RpcCodec.Answer.Failed failed
            ? failed.reason()
            : new UnavailableException("the member answered something else");
    return CompletableFuture.failedFuture(failure);
  }

  private void remember(MemberId id, @Nullable ReportResponse response, @Nullable Throwable error) {
    if (response != null) {
      heard.put(id, new Heard(response, ticker.nanos(), null));
      if (response.isAskerRemoved()) {
        onRemoved.run();
      }
      return;
    }
    String reason = error == null ? "" : reason(error);
    heard.merge(
        id,
        new Heard(null, ticker.nanos(), reason),
        (before, now) -> new Heard(before.response(), before.answeredNanos(), now.error()));
  }

  /** Why a member was not heard of, for people. */
  private static String reason(Throwable error) {
    Throwable known = Futures.cause(error);
    Throwable cause = known instanceof LeaderCalls.NotSentException ? known.getCause() : null;
    return StoreException.describe(cause == null ? known : cause);
  }
}
