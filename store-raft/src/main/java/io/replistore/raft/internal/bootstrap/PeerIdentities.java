package io.replistore.raft.internal.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.members.ClusterVersion;
import io.replistore.core.members.ClusterVersion.Feature;
import io.replistore.core.members.MemberEntry;
import io.replistore.core.members.MemberTable;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.context.Members;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the last header and report of each peer, and derives from them its {@link PeerState},
 * whether this member may vote, and when a cluster created by an older release can be assigned an
 * ID.
 */
public final class PeerIdentities {
  private static final Logger log = LoggerFactory.getLogger(PeerIdentities.class);
  private static final Duration REPORT_EVERY = Duration.ofMinutes(1);
  private static final Duration CANDIDACY_TTL = Duration.ofSeconds(10);

  private final Members members;
  private final ClusterIdGuard guard;
  private final Ticker ticker;
  private final Map<MemberId, Response> responses = new ConcurrentHashMap<>();

  /** When members on 0.1.0 last asked for a vote with an empty log. */
  private final Map<MemberId, Long> emptyCandidates = new ConcurrentHashMap<>();

  /** The peers whose last response had another cluster ID. Silence does not take that back. */
  private final Set<MemberId> foreign = ConcurrentHashMap.newKeySet();

  private final AtomicLong reportedNanos;
  private volatile long leadingSinceNanos;

  /** Receives the peers' headers; null once this member has a log entry. */
  private volatile @Nullable Bootstrap bootstrap;

  /**
   * The result of the last request to a member.
   *
   * @param isReachable whether it responded
   * @param header its header, or {@link #NO_HEADER}
   * @param report its last status report
   * @param nanos when the request ended
   */
  private record Response(
      boolean isReachable, MessageHeader header, Optional<MemberReport> report, long nanos) {
    boolean hasHeader() {
      return header.version().supports(Feature.MESSAGE_HEADERS);
    }
  }

  private static final MessageHeader NO_HEADER =
      new MessageHeader(ClusterId.NONE, false, 0, 0, ClusterVersion.V0_1, false, false, false);

  public PeerIdentities(Members members, ClusterIdGuard guard, Ticker ticker) {
    this.members = members;
    this.guard = guard;
    this.ticker = ticker;
    reportedNanos = new AtomicLong(ticker.nanos() - REPORT_EVERY.toNanos());
    leadingSinceNanos = ticker.nanos();
  }

  /** Forwards the peers' headers to {@code undecided}; null stops that. */
  public void notifyListener(@Nullable Bootstrap undecided) {
    bootstrap = undecided;
  }

  /** Rejects Raft messages with a different cluster ID. */
  public ClusterIdGuard guard() {
    return guard;
  }

  public MessageHeader own() {
    Bootstrap undecided = bootstrap;
    int incarnation = members.incarnation(members.self()).number();
    // The port opens a moment before this member knows whether it has data.
    Bootstrap.Status status =
        undecided == null || incarnation != 0
            ? new Bootstrap.Status(guard.base(), false, incarnation == 0)
            : undecided.status();

    return new MessageHeader(
        guard.own(),
        guard.hasEntries(),
        incarnation,
        status.base(),
        ClusterVersion.CURRENT,
        members.isConfiguredAsPeer(),
        status.needsLeader(),
        status.isPreparing());
  }

  /** This member's cluster ID; 0 if there is none. */
  public long clusterId() {
    return guard.own().id();
  }

  /**
   * Called with a header received from a member.
   *
   * @param report the status report that came with it, if any
   * @return why the two members must not communicate; empty if they may
   */
  public Optional<String> onHeader(
      MemberId id, MessageHeader header, Optional<MemberReport> report) {
    Optional<MemberReport> latest = report.or(() -> reportOf(id, header.incarnation()));
    responses.put(id, new Response(true, header, latest, ticker.nanos()));
    Bootstrap undecided = bootstrap;
    if (undecided != null) {
      undecided.onHeader(id, header, latest);
    }

    if (!own().isOtherClusterThan(header)) {
      foreign.remove(id);
      if (header.hasEntries()) {
        members.onCalledBy(id);
      }
      return Optional.empty();
    }
    foreign.add(id);
    report(id.name(), header);
    return Optional.of(describe(id, header));
  }

  private Optional<MemberReport> reportOf(MemberId id, int incarnation) {
    return Optional.ofNullable(responses.get(id))
        .filter(last -> last.header().incarnation() == incarnation)
        .flatMap(Response::report);
  }

  /**
   * Called when a member requests this member's status.
   *
   * @param header the requester's header; null if it runs an older release
   */
  public void onQuestion(MemberId id, @Nullable MessageHeader header) {
    if (header == null) {
      onOlderRelease(id);
    } else {
      Optional<String> unused = onHeader(id, header, Optional.empty());
    }
  }

  /** Called with the header of every request, whose sender need not be a member. */
  public void onRequest(MessageHeader sender) {
    Bootstrap undecided = bootstrap;
    if (undecided != null && sender.clusterId().isCertain()) {
      undecided.onClusterRequest(sender);
    }
  }

  /** Called when a request is rejected because its sender has a different cluster ID. */
  public void onOutsider(MessageHeader sender) {
    // A member is reported by name when it is polled.
    if (foreignPeers().isEmpty()) {
      report("unknown", sender);
    }
  }

  /** Called when a member does not understand headers. */
  public void onOlderRelease(MemberId id) {
    rememberWithoutHeader(id, true);
    Bootstrap undecided = bootstrap;
    if (undecided != null) {
      undecided.onOlderRelease(id);
    }
  }

  public void onSilence(MemberId id) {
    rememberWithoutHeader(id, false);
    Bootstrap undecided = bootstrap;
    if (undecided != null) {
      undecided.onSilence(id);
    }
  }

  private void rememberWithoutHeader(MemberId id, boolean isReachable) {
    responses.put(id, new Response(isReachable, NO_HEADER, Optional.empty(), ticker.nanos()));
  }

  /** What a peer is, by the last request to it or from it. */
  public PeerState state(MemberId id) {
    Response response = responses.get(id);
    if (response == null || !response.isReachable()) {
      return PeerState.SILENT;
    }
    return response.hasHeader()
        ? PeerState.of(own(), response.header(), response.report())
        : PeerState.OLDER_RELEASE;
  }

  /** Called on becoming leader. As a follower, this member queried its peers rarely or never. */
  public void onLeading() {
    leadingSinceNanos = ticker.nanos();
  }

  /** A member's header, if it responded to the last request. */
  public Optional<MessageHeader> header(MemberId id) {
    return Optional.ofNullable(responses.get(id)).filter(Response::hasHeader).map(Response::header);
  }

  /** A member's last reported incarnation; empty if it is unreachable or has not decided yet. */
  public OptionalInt incarnation(MemberId id) {
    Response response = responses.get(id);
    int number = response == null ? 0 : response.header().incarnation();
    return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** Whether an instance last reported that it is configured as one of several initial members. */
  public boolean isConfiguredAsPeer(MemberId id) {
    Response response = responses.get(id);
    return response != null && response.header().isConfiguredAsPeer();
  }

  /** Whether such an instance is empty, and has found that a cluster exists. */
  public boolean awaitsAdmission(MemberId id) {
    return isConfiguredAsPeer(id) && state(id).is(PeerState.Kind.WAITING);
  }

  /** Whether a member responded to the last request, with a release that lacks {@code feature}. */
  public boolean lacks(MemberId id, Feature feature) {
    Response response = responses.get(id);
    return response != null
        && response.isReachable()
        && !response.header().version().supports(feature);
  }

  private String describe(MemberId id, MessageHeader header) {
    return "member "
        + id
        + " has data with a different cluster ID ("
        + ClusterId.text(header.clusterId().id())
        + ", ours is "
        + ClusterId.text(guard.own().id())
        + "); no data is touched until you choose which to keep, and restart the members that have the other data with empty directories";
  }

  /** Logs that {@code other} has a different cluster ID; rate-limited. */
  void report(String other, MessageHeader header) {
    long now = ticker.nanos();
    long last = reportedNanos.get();
    if (now - last >= REPORT_EVERY.toNanos() && reportedNanos.compareAndSet(last, now)) {
      log.error(
          "cluster ID mismatch: the cluster was restored, recovered or bootstrapped again, and the two groups do not exchange data; choose which data to keep, stop the members with the other data, move their data directories away, and restart them store={} member={} other={} founding={} otherFounding={}",
          members.cluster(),
          members.self(),
          other,
          ClusterId.text(guard.own().id()),
          ClusterId.text(header.clusterId().id()));
    }
  }

  /** The voters that restarted without their data and have not been readmitted yet. */
  public Set<MemberId> withoutData() {
    return members.table().members().stream()
        .filter(member -> member.voter() && !isAsKnown(member))
        .map(MemberEntry::id)
        .collect(Collectors.toSet());
  }

  /** The voters that are reachable and have their data, so they can elect a leader. */
  public Set<MemberId> withData() {
    Set<MemberId> able = new HashSet<>();
    for (MemberId id : members.voters()) {
      boolean hasData =
          id.equals(members.self())
              ? members.isVoter() && guard.hasEntries()
              : state(id).isIntact();
      if (hasData) {
        able.add(id);
      }
    }
    able.removeAll(withoutData());
    return able;
  }

  private boolean isAsKnown(MemberEntry member) {
    OptionalInt reported = incarnation(member.id());
    return reported.isEmpty() || reported.getAsInt() == member.incarnation();
  }

  /** Whether a member responds, but no longer with the directory that the table has for it. */
  boolean hasLostItsData(MemberId id) {
    if (members.table().isEmpty()) {
      // A crash just after the bootstrap has left the table only in the log.
      return guard.own().isCertain() && guard.hasEntries() && state(id).isWithoutData();
    }
    return members
        .table()
        .get(id)
        .filter(member -> !isAsKnown(member) || isUndecided(id))
        .isPresent();
  }

  private boolean isUndecided(MemberId id) {
    return state(id).isWithoutData() && incarnation(id).isEmpty();
  }

  /** Whether a member is silent although it was asked. */
  boolean hasMissedRequest(MemberId id) {
    Response response = responses.get(id);
    return response != null && !response.isReachable();
  }

  /** Whether a member has last reported another cluster ID. Only a leader's answer is current. */
  public boolean hasForeignMember() {
    foreign.removeIf(id -> !members.contains(id));
    return !foreign.isEmpty();
  }

  /** Describes a member with a different cluster ID; empty if there is none. */
  public Optional<String> foreignPeers() {
    MessageHeader own = own();
    for (MemberId id : members.others()) {
      Response response = responses.get(id);
      if (response != null && response.hasHeader() && own.isOtherClusterThan(response.header())) {
        return Optional.of(describe(id, response.header()));
      }
    }
    return Optional.empty();
  }

  /**
   * Whether this member must not start an election: it has no entries, and another member has, or
   * may have, the cluster's data.
   */
  public boolean mustLeaveItToOthers() {
    return !guard.hasEntries() && members.others().stream().anyMatch(this::mayHaveData);
  }

  /**
   * Whether this member may vote for {@code candidate}, which has no entries. A member on 0.1.0
   * does not report whether it has data, so its candidacy is the only evidence that it has none.
   */
  public boolean mayVoteForEmpty(MemberId candidate) {
    long now = ticker.nanos();
    if (lacks(candidate, Feature.MESSAGE_HEADERS)) {
      emptyCandidates.put(candidate, now);
    }
    emptyCandidates.values().removeIf(since -> now - since > CANDIDACY_TTL.toNanos());
    return guard.hasEntries()
        || members.others().stream()
            .filter(this::mayHaveData)
            .allMatch(id -> lacks(id, Feature.MESSAGE_HEADERS) && emptyCandidates.containsKey(id));
  }

  private boolean mayHaveData(MemberId id) {
    return state(id).mayHaveData();
  }

  /**
   * The ID to bootstrap the cluster with, or to assign to one that has none. Empty while any member
   * might run an older release, which could not read the command that sets it. A member may have
   * been downgraded since this member last queried it as a follower.
   */
  public OptionalLong idFor(MemberTable table) {
    boolean isNew = table.isEmpty();
    for (MemberId id : members.others()) {
      Response response = responses.get(id);
      boolean isReady =
          response != null
              && (isNew || response.nanos() - leadingSinceNanos >= 0)
              && (response.hasHeader() || (isNew && !response.isReachable()))
              && !own().isOtherClusterThan(response.header());
      if (!isReady) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(isNew ? guard.own().id() : guard.offer());
  }

  /**
   * The newest release that all members are known to run, given that they support cluster IDs. As
   * in {@link #idFor}, only responses to this leader count for an existing cluster.
   */
  public ClusterVersion commonVersion(MemberTable table) {
    ClusterVersion common = ClusterVersion.CURRENT;
    for (MemberId id : members.others()) {
      Response response = responses.get(id);
      if (response == null
          || response.header().version().isBefore(ClusterVersion.V0_3)
          || (!table.isEmpty() && response.nanos() - leadingSinceNanos < 0)) {
        return ClusterVersion.V0_2;
      }
      if (response.header().version().isBefore(common)) {
        common = response.header().version();
      }
    }
    return common;
  }
}
