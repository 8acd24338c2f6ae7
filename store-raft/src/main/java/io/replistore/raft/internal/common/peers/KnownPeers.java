package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.Peer.Contact;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Holds the current {@link PeerTable}, records the headers of all messages in it, and relates it to
 * the members: who has the data, and whether this member may vote. Any thread.
 */
public final class KnownPeers {
  private static final Log log = Slf4jLog.of(KnownPeers.class);

  private final Members members;
  private final Supplier<MessageHeader> own;
  private final Runnable onExchange;
  private final Ticker ticker;
  private final AtomicReference<PeerTable> table = new AtomicReference<>(PeerTable.EMPTY);

  private final LogThrottle mismatches;
  private final LogThrottle rejections;
  private volatile long leadingSinceNanos;

  /**
   * {@code own} is this member's header; {@code onExchange} runs when {@link Responses} have
   * changed.
   */
  public KnownPeers(
      Members members, Supplier<MessageHeader> own, Runnable onExchange, Ticker ticker) {
    this.members = members;
    this.own = own;
    this.onExchange = onExchange;
    this.ticker = ticker;
    mismatches = new LogThrottle(ticker::nanos, Duration.ofMinutes(1));
    rejections = new LogThrottle(ticker::nanos, Duration.ofMinutes(1));
    leadingSinceNanos = ticker.nanos();
  }

  public PeerTable table() {
    return Objects.requireNonNull(table.get());
  }

  public Peer get(MemberId id) {
    return table().get(id);
  }

  public MessageHeader own() {
    return own.get();
  }

  public PeerState state(MemberId id) {
    return get(id).state(own());
  }

  void update(UnaryOperator<PeerTable> change) {
    table.updateAndGet(change);
  }

  void recordExchange(UnaryOperator<PeerTable> change) {
    update(change);
    onExchange.run();
  }

  /**
   * Called with a header received from a member.
   *
   * @param report the status report that came with it, if any
   * @return why the two members must not communicate; empty if they may
   */
  public Optional<String> onHeader(
      MemberId id, MessageHeader header, Optional<MemberReport> report) {
    Peer before = get(id);
    Optional<MemberReport> latest =
        report.or(() ->
            Optional.ofNullable(before.contact())
                .filter(any -> before.incarnation().orElse(0) == header.incarnation())
                .flatMap(Contact::report));
    boolean isForeign = own().isOtherClusterThan(header);
    // Most headers come with forwarded writes, and must not cost a copy of the table.
    boolean isKnown =
        report.isEmpty()
            && before.header().filter(header::isSameAs).isPresent()
            && before.isForeign() == isForeign
            && before.wasContactedSince(leadingSinceNanos);
    if (!isKnown) {
      recordExchange(peers -> peers.withHeader(id, header, latest, isForeign, ticker.nanos()));
    }
    if (isForeign) {
      logMismatch(id.name(), header);
      return Optional.of(describeMismatch(id, header));
    }
    if (header.hasEntries()) {
      members.onCalledBy(id);
    }
    return Optional.empty();
  }

  /** Called when a member requests this member's status. */
  public void onPolledBy(MemberId id, MessageHeader header) {
    Optional<String> _ = onHeader(id, header, Optional.empty());
  }

  /** Called with the header of every request, whose sender need not be a member. */
  public void onRequest(MessageHeader sender) {
    if (sender.clusterId().isCertain() && members.incarnation(members.self()).number() == 0) {
      recordExchange(peers -> peers.withUnnamed(sender));
    }
  }

  /** Called when a request is rejected because its sender has a different cluster ID. */
  public void onOutsider(MessageHeader sender) {
    // A member is reported by name when it is polled.
    if (foreignPeers().isEmpty()) {
      logMismatch("unknown", sender);
    }
  }

  /** Called when a member responds as a release that this one rejects. */
  public void onUnsupported(MemberId id) {
    recordWithoutHeader(id, Responses::withUnsupportedRelease);
  }

  /**
   * Called when such a release sends a request, which keeps an empty member from bootstrapping. A
   * member with data trusts only its own polls, because the caller may be a namesake.
   */
  public void onUnsupportedCaller(String name) {
    if (!name.isEmpty() && !own().hasEntries()) {
      onUnsupported(MemberId.of(name));
    }
  }

  /** Logs that the release of {@code other} is rejected, rate-limited, and returns the error. */
  public UnavailableException rejectRelease(String other) {
    if (rejections.isDue()) {
      log.error(
          "a peer runs a release older than {}, and is rejected; stop all members, then start them with this release store={} member={} other={}",
          ClusterVersion.MINIMUM.release(),
          members.cluster(),
          members.self(),
          other);
    }
    return new UnavailableException(describeUnsupported(other));
  }

  /** Names both members, because the operator may read it on either. */
  private String describeUnsupported(String other) {
    return "member %s runs a release older than %s, which member %3$s rejects; stop all members, then start them with the release of %3$s"
        .formatted(other, ClusterVersion.MINIMUM.release(), members.self());
  }

  /** Describes a reachable member whose release is rejected; empty if there is none. */
  public Optional<String> unsupportedPeers() {
    return members.others().stream()
        .filter(id -> get(id).isUnsupported() && !get(id).hasMissedRequest())
        .findFirst()
        .map(id -> describeUnsupported(id.name()));
  }

  public void onSilence(MemberId id) {
    recordWithoutHeader(id, Responses::withSilence);
  }

  private void recordWithoutHeader(MemberId id, UnaryOperator<Responses> result) {
    long now = ticker.nanos();
    UnaryOperator<Peer> change =
        peer ->
            peer.with(
                new Contact(
                    result.apply(peer.responses()), Optional.empty(), peer.isForeign(), now));
    recordExchange(peers -> peers.with(id, change));
  }

  public void onAnnouncement(MemberSettings settings) {
    update(peers -> peers.withAnnouncement(settings, members.table(), ticker.nanos()));
  }

  /** If {@code id} is running, it will announce itself again, and then be last in the queue. */
  public void dropAnnouncement(MemberId id) {
    update(peers -> peers.withoutAnnouncement(id));
  }

  /** Called on becoming leader. As a follower, this member queried its peers rarely or never. */
  public void onLeading() {
    leadingSinceNanos = ticker.nanos();
  }

  private String describeMismatch(MemberId id, MessageHeader header) {
    return "member "
        + id
        + " has data with a different cluster ID ("
        + ClusterId.text(header.clusterId().id())
        + ", ours is "
        + ClusterId.text(own().clusterId().id())
        + "); no data is touched until you choose which to keep, and restart the members that have the other data with empty directories";
  }

  /** Logs that {@code other} has a different cluster ID; rate-limited. */
  public void logMismatch(String other, MessageHeader header) {
    if (mismatches.isDue()) {
      log.error(
          "cluster ID mismatch: the cluster was restored, recovered or bootstrapped again, and the two groups do not exchange data; choose which data to keep, stop the members with the other data, move their data directories away, and restart them store={} member={} other={} founding={} otherFounding={}",
          members.cluster(),
          members.self(),
          other,
          ClusterId.text(own().clusterId().id()),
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
    return members.voters().stream().filter(this::hasData).collect(Collectors.toSet());
  }

  private boolean hasData(MemberId voter) {
    boolean isIntact =
        voter.equals(members.self())
            ? members.isVoter() && own().hasEntries()
            : state(voter).isIntact();
    return isIntact && members.table().get(voter).map(this::isAsKnown).orElse(true);
  }

  private boolean isAsKnown(MemberEntry member) {
    return get(member.id()).incarnation().orElse(member.incarnation()) == member.incarnation();
  }

  /**
   * Whether a reachable member can do its part. A voter that restarted without its data cannot
   * until it is readmitted; an initial member can, even if it has received no entries yet.
   */
  boolean isUseful(MemberId id) {
    return !members.voters().contains(id)
        || hasData(id)
        || get(id).incarnation().equals(OptionalInt.of(members.incarnation(id).number()));
  }

  /** Whether {@code id} responded to the last poll, and can help to commit if it votes. */
  public boolean isServing(MemberId id) {
    return get(id).isRunning() && isUseful(id);
  }

  /** Whether a member responds, but no longer with the directory that the table has for it. */
  public boolean hasLostItsData(MemberId id) {
    if (members.table().isEmpty()) {
      // A crash just after the bootstrap has left the table only in the log.
      return own().clusterId().isCertain() && state(id).isWithoutData();
    }
    // A restored member has a table before its first entry, when its peers may still be empty.
    boolean isUndecided =
        own().hasEntries() && state(id).isWithoutData() && get(id).incarnation().isEmpty();
    return members.table().get(id).filter(member -> !isAsKnown(member) || isUndecided).isPresent();
  }

  /** Whether a member has last reported another cluster ID. Only a leader's result is current. */
  public boolean hasForeignMember() {
    return members.others().stream().anyMatch(id -> get(id).isForeign());
  }

  /** Describes a reachable member with a different cluster ID; empty if there is none. */
  public Optional<String> foreignPeers() {
    return members.others().stream()
        .flatMap(id ->
            get(id)
                .header()
                .filter(own()::isOtherClusterThan)
                .map(header -> describeMismatch(id, header))
                .stream())
        .findFirst();
  }

  /** An empty member neither campaigns nor votes for an empty one if another may have the data. */
  public boolean mayCampaign() {
    return own().hasEntries() || members.others().stream().noneMatch(id -> state(id).mayHaveData());
  }

  /** The members that have not shown this leader that they are running this release. */
  public List<MemberId> notUpgraded() {
    return members.others().stream().filter(id -> !isUpgraded(get(id))).toList();
  }

  private boolean isUpgraded(Peer peer) {
    return peer.isRunning()
        && peer.wasContactedSince(leadingSinceNanos)
        && !peer.version().isBefore(ClusterVersion.CURRENT);
  }
}
