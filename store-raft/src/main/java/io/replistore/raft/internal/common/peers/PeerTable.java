package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.peers.Peer.Announcement;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An immutable table of all known instances, members or not. All decisions about peers read it. */
public final class PeerTable {
  public static final PeerTable EMPTY = new PeerTable(Map.of(), Map.of(), Responses.NONE);

  /** Further instances that want to join are ignored, and retry. */
  private static final int ANNOUNCEMENTS_MAX = 256 + MemberTable.LEARNERS_MAX;

  /** How long an instance is remembered that is not a member and has nothing to announce. */
  private static final long STRANGER_NANOS = Duration.ofMinutes(10).toNanos();

  /** Instances that want to join are in the order in which they are admitted. */
  private final Map<MemberId, Peer> peers;

  private final Map<String, Probed> addresses;
  private final Responses unnamed;

  /** An address with a {@link HeaderProbe}. */
  record Probed(Responses responses, Duration interval, long sentNanos, boolean isPending) {}

  private PeerTable(Map<MemberId, Peer> peers, Map<String, Probed> addresses, Responses unnamed) {
    this.peers = peers;
    this.addresses = addresses;
    this.unnamed = unnamed;
  }

  public Set<MemberId> names() {
    return Collections.unmodifiableSet(peers.keySet());
  }

  /** The addresses that are being probed. */
  public Set<String> addresses() {
    return Collections.unmodifiableSet(addresses.keySet());
  }

  public Responses at(String address) {
    return probed(address).map(Probed::responses).orElse(Responses.NONE);
  }

  Optional<Probed> probed(String address) {
    return Optional.ofNullable(addresses.get(address));
  }

  /** A member of a cluster that is known only from requests that carry no name. */
  public Responses unnamed() {
    return unnamed;
  }

  public Peer get(MemberId id) {
    return peers.getOrDefault(id, Peer.UNKNOWN);
  }

  /** The instances that want to join, in arrival order. */
  public List<MemberSettings> newcomers(MemberTable members) {
    return peers.values().stream()
        .flatMap(peer -> Stream.ofNullable(peer.announcement()))
        .filter(announced -> !announced.wasMember())
        .map(Announcement::settings)
        .filter(one -> !one.leaves() && members.get(one.member()).isEmpty())
        .filter(one -> !members.removed().contains(one.member()))
        .toList();
  }

  PeerTable with(MemberId id, UnaryOperator<Peer> change) {
    return with(id, change.apply(get(id)), false);
  }

  private PeerTable with(MemberId id, Peer peer, boolean goesLast) {
    Map<MemberId, Peer> next = new LinkedHashMap<>(peers);
    if (goesLast) {
      next.remove(id);
    }
    next.put(id, peer);
    return new PeerTable(next, addresses, unnamed);
  }

  /**
   * Only an instance with a name can report later that it has lost the data, so it takes the place
   * of an unnamed one.
   */
  PeerTable withHeader(
      MemberId id,
      MessageHeader header,
      Optional<MemberReport> report,
      boolean isForeign,
      long nanos) {
    Responses responses = get(id).responses().with(header, report);
    PeerTable next =
        with(id, peer -> peer.with(new Peer.Contact(responses, report, isForeign, nanos)));
    return unnamed.isInCluster(header.clusterId())
        ? new PeerTable(next.peers, addresses, Responses.NONE)
        : next;
  }

  PeerTable withUnnamed(MessageHeader header) {
    return peers.values().stream()
            .anyMatch(peer -> peer.responses().isInCluster(header.clusterId()))
        ? this
        : new PeerTable(peers, addresses, unnamed.with(header, Optional.empty()));
  }

  PeerTable withProbe(HeaderProbe sent, long nanos) {
    return withAddresses(all ->
        all.put(sent.address(), new Probed(at(sent.address()), sent.interval(), nanos, true)));
  }

  PeerTable withProbeResult(String address, UnaryOperator<Responses> result) {
    return withAddresses(all ->
        all.computeIfPresent(
            address,
            (key, old) ->
                new Probed(result.apply(old.responses), old.interval, old.sentNanos, false)));
  }

  PeerTable withOnlyAddresses(Set<String> kept) {
    return kept.containsAll(addresses.keySet())
        ? this
        : withAddresses(all -> all.keySet().retainAll(kept));
  }

  private PeerTable withAddresses(Consumer<Map<String, Probed>> change) {
    Map<String, Probed> next = new HashMap<>(addresses);
    change.accept(next);
    return new PeerTable(peers, next, unnamed);
  }

  PeerTable withAnnouncement(MemberSettings settings, MemberTable members, long nanos) {
    MemberId id = settings.member();
    boolean isNew = get(id).announcement() == null;
    if (isNew
        && peers.values().stream().filter(peer -> peer.announcement() != null).count()
            >= ANNOUNCEMENTS_MAX) {
      return this;
    }
    return with(
        id, get(id).with(new Announcement(settings, nanos, members.get(id).isPresent())), isNew);
  }

  /** An instance that was not found is searched for again after all others. */
  PeerTable withSighting(MemberId id, Peer.Sighting sighting) {
    return with(id, get(id).with(sighting), !sighting.presence().isReachable());
  }

  PeerTable withoutAnnouncement(MemberId id) {
    return with(id, peer -> new Peer(peer.contact(), peer.poll(), null, null));
  }

  /**
   * Drops what is outdated.
   *
   * @param contacts the instances to keep in any case
   * @param announcementNanos how long the announcement of a non-member counts; empty to drop all
   *     announcements
   */
  PeerTable pruned(
      MemberTable members, Set<MemberId> contacts, OptionalLong announcementNanos, long now) {
    Map<MemberId, Peer> next = new LinkedHashMap<>();
    peers.forEach((id, peer) -> {
      boolean isMember = members.get(id).isPresent();
      Announcement announced = peer.announcement();
      if (announced == null
          || announcementNanos.isEmpty()
          || (!isMember && now - announced.nanos() > announcementNanos.getAsLong())) {
        announced = null;
      } else if (isMember) {
        announced = new Announcement(announced.settings(), announced.nanos(), true);
      }
      boolean isContact = contacts.contains(id);
      boolean isSightingOver =
          isMember
              || announcementNanos.isEmpty()
              || (announced == null && peer.announcement() != null);
      Peer kept =
          new Peer(
              peer.contact(),
              isContact ? peer.poll() : null,
              announced,
              isSightingOver ? null : peer.sighting());
      if (isContact
          || announced != null
          || kept.sighting() != null
          || peer.wasContactedSince(now - STRANGER_NANOS)) {
        next.put(id, kept);
      }
    });
    return new PeerTable(next, addresses, unnamed);
  }
}
