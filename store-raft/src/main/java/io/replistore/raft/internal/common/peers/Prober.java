package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.context.PeerCalls;
import io.replistore.raft.internal.common.context.PeerCalls.Target;
import io.replistore.raft.internal.common.context.Retries;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.PeerCall;
import io.replistore.raft.internal.common.wire.ReportResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The only class that requests the status of other instances. The results go to the {@link
 * PeerTable}. No method blocks.
 */
public final class Prober {
  /** Enough for the first TLS handshake of a JVM. An address that drops packets costs this. */
  public static final Duration FIRST_CONTACT_TIMEOUT = Duration.ofSeconds(3);

  /** The timeout of a poll is the election timeout, but at least this. */
  private static final Duration POLL_TIMEOUT_MIN = Duration.ofMillis(500);

  /** Several must fit into a listening period. */
  private static final Duration HEADER_TIMEOUT = Duration.ofMillis(900);

  /**
   * An instance that is not a member must repeat its announcement within this many election
   * timeouts.
   */
  private static final int ANNOUNCEMENT_TIMEOUTS = 20;

  private final MemberContext context;
  private final Members members;
  private final KnownPeers known;
  private final ListedClusters listed;
  private final Self self;
  private final Duration timeout;
  private final Set<MemberId> searching = ConcurrentHashMap.newKeySet();

  /** This member. */
  public interface Self {
    /** Slow, because it measures all data files. */
    MemberReport report();

    long committedIndex();

    /** Another member reports that this one was removed. */
    void onRemoved();

    /** Another member reports that this one has a newer incarnation. */
    void onReplaced();
  }

  public Prober(MemberContext context, KnownPeers known, Self self) {
    this.context = context;
    this.members = context.members();
    this.known = known;
    this.self = self;
    listed =
        new ListedClusters(
            members,
            context.config().discovery().isPresent(),
            known::own,
            address -> headerAt(Target.at(HeaderProbe.ANY, address)),
            context.ticker());
    timeout = Collections.max(List.of(POLL_TIMEOUT_MIN, context.config().electionTimeout()));
  }

  public KnownPeers known() {
    return known;
  }

  public ListedClusters listed() {
    return listed;
  }

  public Self self() {
    return self;
  }

  public Duration timeout() {
    return timeout;
  }

  /**
   * The members that a round polls. A follower polls its leader, and so also learns when it was
   * removed. The leader polls all, and so does a member without a leader, to find out why there is
   * none.
   */
  public List<MemberId> regularTargets() {
    MemberId leader = context.leadership().view().leader();
    return leader != null && !leader.equals(members.self()) && members.contains(leader)
        ? List.of(leader)
        : members.contacts();
  }

  /** Brings the table up to date for a round of the control loop. Never fails. */
  public CompletableFuture<Void> round() {
    OptionalLong announcementNanos =
        context.leadership().view().isLeading()
            ? OptionalLong.of(context.config().electionTimeout().toNanos() * ANNOUNCEMENT_TIMEOUTS)
            : OptionalLong.empty();
    // Until it has a log entry, a member must not forget any instance that has had data.
    boolean keepsAll = context.lifecycle().state().isTentative();
    known.update(peers ->
        peers.pruned(
            members.table(),
            keepsAll ? peers.names() : Set.copyOf(members.contacts()),
            announcementNanos,
            context.ticker().nanos()));
    // Any voter may lead next, and a TLS handshake would then prolong the failover.
    context
        .calls()
        .keepConnected(members.voters().stream().filter(id -> !id.equals(members.self())).toList());
    return pollAll(regularTargets(), timeout);
  }

  /** Never fails. */
  public CompletableFuture<Void> pollAll(List<MemberId> ids, Duration limit) {
    return CompletableFuture.allOf(
        ids.stream().map(id -> poll(id, limit)).toArray(CompletableFuture<?>[]::new));
  }

  /** Polls a member, which may be this one. The result is empty if it does not respond. */
  public CompletableFuture<Optional<MemberReport>> poll(MemberId id, Duration limit) {
    if (id.equals(members.self())) {
      return CompletableFuture.completedFuture(Optional.of(self.report()));
    }
    long sentNanos = context.ticker().nanos();
    return request(Target.member(id), members.self(), limit)
        .handle((response, error) -> record(id, sentNanos, response, error));
  }

  private CompletableFuture<ReportResponse> request(
      Target target, MemberId sender, Duration limit) {
    try {
      return context.calls().call(target, PeerCall.REPORT, sender, limit);
    } catch (IllegalArgumentException removedMeanwhile) {
      return CompletableFuture.failedFuture(removedMeanwhile);
    }
  }

  private Optional<MemberReport> record(
      MemberId id, long sentNanos, ReportResponse response, @Nullable Throwable error) {
    long now = context.ticker().nanos();
    if (error != null) {
      Throwable failure = Futures.cause(error);
      Throwable cause = failure instanceof PeerCalls.NotSentException ? failure.getCause() : null;
      String reason = StoreException.describe(cause == null ? failure : cause);
      known.update(peers -> peers.with(id, peer -> peer.withFailedPoll(reason, now)));
      return Optional.empty();
    }
    known.update(peers -> peers.with(id, peer -> peer.withResponse(response, sentNanos, now)));
    if (response.isRequesterReplaced()) {
      self.onReplaced();
    } else if (response.isRequesterRemoved()) {
      self.onRemoved();
    }
    return Optional.of(response.report());
  }

  /**
   * Polls {@code ids}, which may include this member.
   *
   * @return the members that respond and are serving: as soon as there are {@code enough}, or all
   *     of them after {@code limit}
   */
  public CompletableFuture<Set<MemberId>> serving(List<MemberId> ids, int enough, Duration limit) {
    Set<MemberId> serving = ConcurrentHashMap.newKeySet();
    CompletableFuture<Set<MemberId>> result = new CompletableFuture<>();
    CompletableFuture<?>[] polls =
        ids.stream()
            .map(id ->
                poll(id, limit)
                    .thenAccept(report -> {
                      if (report.filter(one -> one.failure().isEmpty()).isPresent()
                          && known.isUseful(id)) {
                        serving.add(id);
                      }
                      if (serving.size() >= enough) {
                        result.complete(Set.copyOf(serving));
                      }
                    }))
            .toArray(CompletableFuture<?>[]::new);
    var _ =
        CompletableFuture.allOf(polls)
            .whenComplete((all, error) -> result.complete(Set.copyOf(serving)));
    return result;
  }

  /** Looks for an instance that may not be a member yet. Never fails. */
  public CompletableFuture<Presence> lookAt(MemberId id, String address, Duration limit) {
    return request(Target.at(id, address), members.self(), limit).handle(Prober::presence);
  }

  /**
   * Like {@link #lookAt}, with the result in the table. Does nothing while an earlier search for
   * {@code id} is in progress.
   *
   * @param onChange called if the result differs from the previous one, or shows another
   *     incarnation
   */
  public void search(MemberId id, String address, Consumer<Presence> onChange) {
    if (searching.add(id)) {
      OptionalInt incarnation = known.get(id).incarnation();
      Retries.begin(
          () -> lookAt(id, address, FIRST_CONTACT_TIMEOUT),
          (found, error) -> {
            Presence presence = error == null ? found : Presence.ABSENT;
            Presence before = known.get(id).presenceAt(address);
            known.update(peers -> peers.withSighting(id, new Peer.Sighting(address, presence)));
            searching.remove(id);
            if (presence != before
                || (presence.isReachable() && !known.get(id).incarnation().equals(incarnation))) {
              onChange.accept(presence);
            }
          });
    }
  }

  /**
   * Like {@link #lookAt}, but also while this member is isolated, and without any effect on the
   * table.
   */
  public CompletableFuture<Presence> lookForClone(MemberId id, String address) {
    return request(
            new Target(id, address, true), members.isolation().prober(), FIRST_CONTACT_TIMEOUT)
        .handle(Prober::presence);
  }

  /** Requests a report that decides nothing in this class. Empty if the request fails. */
  CompletableFuture<Optional<ReportResponse>> peek(Target target, Duration limit) {
    MemberId sender = members.isolation().isOn() ? members.isolation().prober() : members.self();
    return request(target, sender, limit)
        .handle((response, error) -> Optional.ofNullable(response));
  }

  private static Presence presence(ReportResponse response, @Nullable Throwable error) {
    if (error == null) {
      return PeerState.of(response.report()).isIntact() ? Presence.INTACT : Presence.RESPONDS;
    }
    Throwable cause = Futures.cause(error).getCause();
    if (cause instanceof PeerCalls.ClusterIdMismatchException) {
      return Presence.OTHER_CLUSTER;
    }
    return cause instanceof PeerCalls.IsolatedException ? Presence.ISOLATED : Presence.ABSENT;
  }

  /**
   * Sends those of {@code wanted} that are due, and forgets all other addresses. Of two probes for
   * one address, the first counts. Only for the control loop.
   *
   * @return when to call this again; empty if nothing is wanted
   */
  public Optional<Duration> probe(List<HeaderProbe> wanted) {
    Set<String> addresses = new HashSet<>();
    List<Duration> pauses = new ArrayList<>();
    for (HeaderProbe probe : wanted) {
      if (addresses.add(probe.address())) {
        pauses.add(sendIfDue(probe));
      }
    }
    known.update(peers -> peers.withOnlyAddresses(addresses));
    return pauses.stream().min(Comparator.naturalOrder());
  }

  private Duration sendIfDue(HeaderProbe probe) {
    long now = context.ticker().nanos();
    PeerTable.Probed last = known.table().probed(probe.address()).orElse(null);
    if (last != null && last.isPending()) {
      return probe.interval();
    }
    if (last != null
        && last.interval().equals(probe.interval())
        && now - last.sentNanos() < probe.interval().toNanos()) {
      return probe.interval().minusNanos(now - last.sentNanos());
    }
    known.update(peers -> peers.withProbe(probe, now));
    Retries.begin(
        () -> headerAt(Target.at(probe.target(), probe.address())),
        (header, error) -> {
          if (error != null) {
            onProbed(probe, Responses::withSilence);
          } else if (header.isEmpty()) {
            onProbed(probe, Responses::withUnsupportedRelease);
          } else {
            onProbed(probe, before -> before.with(header.get(), Optional.empty()));
            probe.onHeader().accept(header.get());
          }
        });
    return probe.interval();
  }

  private CompletableFuture<Optional<MessageHeader>> headerAt(Target target) {
    return context.calls().exchangeHeaders(target, PeerCall.REPORT, members.self(), HEADER_TIMEOUT);
  }

  private void onProbed(HeaderProbe probe, UnaryOperator<Responses> result) {
    known.recordExchange(peers -> peers.withProbeResult(probe.address(), result));
  }
}
