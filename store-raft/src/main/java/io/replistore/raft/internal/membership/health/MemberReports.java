package io.replistore.raft.internal.membership.health;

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

/** Requests status reports from members, and keeps the last one of each. */
public final class MemberReports {
  /** The minimum response timeout, used if the election timeout is shorter. */
  private static final Duration TIMEOUT_MIN = Duration.ofMillis(500);

  private final Members members;
  private final LeaderCalls calls;
  private final Supplier<MemberReport> own;
  private final LongSupplier ownCommittedIndex;
  private final Ticker ticker;
  private final Duration timeout;
  private final Predicate<MemberId> hasVote;
  private final Runnable onRemoved;
  private final Runnable onReplaced;
  private final Map<MemberId, LastReport> lastReport = new ConcurrentHashMap<>();

  /**
   * The result of polling a member.
   *
   * @param response its last response; null if it never responded
   * @param respondedNanos when it last responded
   * @param error why the last request failed; null if it succeeded
   */
  public record LastReport(
      @Nullable ReportResponse response, long respondedNanos, @Nullable String error) {
    public Optional<MemberReport> report() {
      return Optional.ofNullable(response).map(ReportResponse::report);
    }
  }

  /**
   * Creates the collector.
   *
   * @param own this member's report; slow, because it measures all data files
   * @param ownCommittedIndex the last log entry that this member knows to be committed
   * @param hasVote whether a reachable voter can vote, which it cannot if it restarted without its
   *     data
   * @param onRemoved called when another member reports that this one was removed
   * @param onReplaced called instead if this member has a newer incarnation
   */
  public MemberReports(
      MemberContext context,
      Supplier<MemberReport> own,
      LongSupplier ownCommittedIndex,
      Predicate<MemberId> hasVote,
      Runnable onRemoved,
      Runnable onReplaced) {
    this.members = context.members();
    this.calls = context.calls();
    this.own = own;
    this.ownCommittedIndex = ownCommittedIndex;
    this.ticker = context.ticker();
    this.timeout = Collections.max(List.of(TIMEOUT_MIN, context.config().electionTimeout()));
    this.hasVote = hasVote;
    this.onRemoved = onRemoved;
    this.onReplaced = onReplaced;
  }

  public ReportResponse response(Incarnation requester) {
    MemberTable table = members.table();
    boolean isGone =
        table.removed().contains(requester.id()) || table.replaced().contains(requester);
    boolean isReplaced = isGone && !table.removed().contains(requester.id());
    return new ReportResponse(own.get(), isGone, isReplaced, Optional.empty());
  }

  public long ownCommittedIndex() {
    return ownCommittedIndex.getAsLong();
  }

  /** The last polling result for a member, if it was polled. */
  public Optional<LastReport> lastReport(MemberId id) {
    return Optional.ofNullable(lastReport.get(id));
  }

  /** The state that {@code id} reported, if it responded to the last request. */
  Optional<MemberState> state(MemberId id) {
    return lastReport(id)
        .filter(last -> last.error() == null)
        .map(LastReport::response)
        .flatMap(ReportResponse::state);
  }

  public boolean isIn(MemberId id, MemberState state) {
    return state(id).equals(Optional.of(state));
  }

  /** Forgets all members that are not in {@code ids}. */
  void keepOnly(Set<MemberId> ids) {
    lastReport.keySet().retainAll(ids);
  }

  public Duration timeout() {
    return timeout;
  }

  /**
   * Polls {@code ids}, which may include this member.
   *
   * @return the members that respond and are serving: as soon as there are {@code enough}, or all
   *     of them after {@code timeout}
   */
  public CompletableFuture<Set<MemberId>> responding(
      List<MemberId> ids, int enough, Duration timeout) {
    Set<MemberId> responding = ConcurrentHashMap.newKeySet();
    CompletableFuture<Set<MemberId>> known = new CompletableFuture<>();
    CompletableFuture<?>[] requested =
        ids.stream()
            .map(id -> serving(id, timeout))
            .map(
                one ->
                    one.thenAccept(
                        serving -> {
                          serving.ifPresent(responding::add);
                          if (responding.size() >= enough) {
                            known.complete(Set.copyOf(responding));
                          }
                        }))
            .toArray(CompletableFuture<?>[]::new);
    CompletableFuture<?> unused =
        CompletableFuture.allOf(requested)
            .whenComplete((all, error) -> known.complete(Set.copyOf(responding)));
    return known;
  }

  /** Whether {@code id} responded to the last request and is serving. */
  public boolean isServing(MemberId id) {
    LastReport last = lastReport.get(id);
    return last != null && last.error() == null && isServing(id, last.response());
  }

  /** Completes with {@code id} if it responds and is serving. */
  private CompletableFuture<Optional<MemberId>> serving(MemberId id, Duration timeout) {
    return query(id, timeout)
        .handle((response, error) -> isServing(id, response) ? Optional.of(id) : Optional.empty());
  }

  /** A voter that has lost its vote cannot help to commit, even though it responds. */
  private boolean isServing(MemberId id, @Nullable ReportResponse response) {
    return response != null
        && response.report().failure().isEmpty()
        && (hasVote.test(id) || !members.voters().contains(id));
  }

  /** Polls {@code id}; fails on timeout. */
  public CompletableFuture<ReportResponse> query(MemberId id) {
    return query(id, timeout);
  }

  /** Polls {@code id} with the timeout {@code limit}. */
  public CompletableFuture<ReportResponse> query(MemberId id, Duration limit) {
    if (id.equals(members.self())) {
      return CompletableFuture.completedFuture(response(members.incarnation(id)));
    }
    CompletableFuture<ReportResponse> responded;
    try {
      responded =
          calls
              .call(id, RpcCodec.Kind.REPORT, RpcCodec.encodeMember(members.self()), limit)
              .thenCompose(MemberReports::read);
    } catch (IllegalArgumentException e) {
      // The member was removed in the meantime.
      responded = CompletableFuture.failedFuture(e);
    }
    return responded.whenComplete((response, error) -> remember(id, response, error));
  }

  private static CompletableFuture<ReportResponse> read(RpcCodec.Response response) {
    if (response instanceof RpcCodec.Response.Done done) {
      return CompletableFuture.completedFuture(HealthCodec.decodeResponse(done.payload().bytes()));
    }
    StoreException failure =
        response instanceof RpcCodec.Response.Failed failed
            ? failed.reason()
            : new UnavailableException("unexpected response from the member");
    return CompletableFuture.failedFuture(failure);
  }

  private void remember(MemberId id, @Nullable ReportResponse response, @Nullable Throwable error) {
    if (response != null) {
      lastReport.put(id, new LastReport(response, ticker.nanos(), null));
      if (response.isRequesterReplaced()) {
        onReplaced.run();
      } else if (response.isRequesterRemoved()) {
        onRemoved.run();
      }
      return;
    }
    String reason = error == null ? "" : reason(error);
    lastReport.merge(
        id,
        new LastReport(null, ticker.nanos(), reason),
        (before, now) -> new LastReport(before.response(), before.respondedNanos(), now.error()));
  }

  /** A human-readable reason why a member did not respond. */
  private static String reason(Throwable error) {
    Throwable known = Futures.cause(error);
    Throwable cause = known instanceof LeaderCalls.NotSentException ? known.getCause() : null;
    return StoreException.describe(cause == null ? known : cause);
  }
}
