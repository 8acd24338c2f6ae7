package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.common.health.MemberState;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.internal.common.wire.MemberSettings;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.common.wire.ReportResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one other instance. Each part is null until there is something to record.
 *
 * @param contact the last exchange of headers, in either direction
 * @param poll the last status request to it as a member
 * @param announcement the settings that it has announced to this leader
 * @param sighting the last search for it at an address, while it is not a member
 */
public record Peer(
    @Nullable Contact contact,
    @Nullable Poll poll,
    @Nullable Announcement announcement,
    @Nullable Sighting sighting) {
  static final Peer UNKNOWN = new Peer(null, null, null, null);

  /**
   * The exchanges of headers.
   *
   * @param report the last report of the incarnation that responds
   * @param isForeign whether its last header had another cluster ID. Silence does not take that
   *     back
   */
  record Contact(
      Responses responses, Optional<MemberReport> report, boolean isForeign, long nanos) {
    boolean isReachable() {
      return responses.silences() == 0;
    }

    /** Null if it did not respond, or its release is rejected. */
    @Nullable MessageHeader header() {
      return responses.current().orElse(null);
    }
  }

  /**
   * A status request.
   *
   * @param response its last response, which may be to an earlier request
   * @param error why the last request failed; null if it succeeded
   * @param outage its latest series of failed requests
   */
  record Poll(
      @Nullable ReportResponse response,
      long respondedNanos,
      @Nullable String error,
      LatePolls late,
      @Nullable Outage outage) {}

  /**
   * An announcement.
   *
   * @param wasMember whether it has been a member since. If it no longer is, it may be closed
   */
  record Announcement(MemberSettings settings, long nanos, boolean wasMember) {}

  record Sighting(String address, Presence presence) {}

  Peer with(Contact next) {
    return new Peer(next, poll, announcement, sighting);
  }

  Peer withResponse(ReportResponse response, long sentNanos, long now) {
    LatePolls late = late().with(now - sentNanos, error().isPresent(), now);
    return with(new Poll(response, now, null, late, outage().orElse(null)));
  }

  private Optional<Outage> outage() {
    return Optional.ofNullable(poll).map(Poll::outage);
  }

  /** Whether its latest outage has lasted for {@code duration}, with responses in between. */
  public boolean keepsFailingFor(Duration duration) {
    return lastReport().isPresent()
        && outage()
            .filter(
                last -> last.includes(reportedNanos()) && last.length().compareTo(duration) >= 0)
            .isPresent();
  }

  private LatePolls late() {
    return poll == null ? LatePolls.NONE : poll.late();
  }

  /** The shortest of its last polls; zero if it has never responded. */
  public Duration roundTrip() {
    return Duration.ofNanos(late().roundTrips().stream().min(Long::compare).orElse(0L));
  }

  /** How often it has responded late in the last minute; at most 20. */
  public long latePolls(long now) {
    return late().recent(now).count();
  }

  /** Whether one of its last few polls was slow, and was sent at or after {@code nanos}. */
  public boolean wasSlowSince(long nanos) {
    return late().slowSentNanos().stream().anyMatch(sent -> sent - nanos >= 0);
  }

  private Peer with(Poll next) {
    return new Peer(contact, next, announcement, sighting);
  }

  /** Keeps the last response. */
  Peer withFailedPoll(String error, long now) {
    ReportResponse last = poll == null ? null : poll.response();
    Outage outage = outage().map(known -> known.withFailure(now)).orElse(new Outage(now, now));
    return with(new Poll(last, reportedNanos(), error, late(), outage));
  }

  Peer with(Announcement next) {
    return new Peer(contact, poll, next, sighting);
  }

  Peer with(Sighting next) {
    return new Peer(contact, poll, announcement, next);
  }

  /** Whether it has the data, from the view of a member with the header {@code own}. */
  public PeerState state(MessageHeader own) {
    if (contact == null || !contact.isReachable()) {
      return PeerState.SILENT;
    }
    MessageHeader header = contact.header();
    return header == null ? PeerState.UNSUPPORTED : PeerState.of(own, header, contact.report());
  }

  public Responses responses() {
    return contact == null ? Responses.NONE : contact.responses();
  }

  /** Its header, unless it has missed a request since. */
  public Optional<MessageHeader> header() {
    return Optional.ofNullable(contact).map(Contact::header);
  }

  /** Empty if it is unreachable, or has not decided yet whether it bootstraps. */
  public OptionalInt incarnation() {
    int number = header().map(MessageHeader::incarnation).orElse(0);
    return number == 0 ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /** Whether it is configured as one of several initial members. */
  public boolean isConfiguredAsPeer() {
    return header().filter(MessageHeader::isConfiguredAsPeer).isPresent();
  }

  /** Whether this member rejects the release with which it last responded. */
  public boolean isUnsupported() {
    return responses().isUnsupported();
  }

  /** Whether it is reachable, and runs an older release than this one. */
  public boolean runsOlderRelease() {
    return contact != null && contact.isReachable() && version().isBefore(ClusterVersion.CURRENT);
  }

  ClusterVersion version() {
    MessageHeader header = contact == null ? null : contact.header();
    return header == null ? ClusterVersion.V0_1 : header.version();
  }

  /** Whether it is silent although it was asked. */
  public boolean hasMissedRequest() {
    return contact != null && !contact.isReachable();
  }

  boolean isForeign() {
    return contact != null && contact.isForeign();
  }

  boolean wasContactedSince(long nanos) {
    return contact != null && contact.nanos() - nanos >= 0;
  }

  private Optional<ReportResponse> response() {
    return Optional.ofNullable(poll).filter(last -> last.error() == null).map(Poll::response);
  }

  /** Its report, if it responded to the last poll. */
  public Optional<MemberReport> report() {
    return response().map(ReportResponse::report);
  }

  /** Its newest report, however old. */
  public Optional<MemberReport> lastReport() {
    return Optional.ofNullable(poll).map(Poll::response).map(ReportResponse::report);
  }

  /** When {@link #lastReport} arrived. */
  public long reportedNanos() {
    return poll == null ? 0 : poll.respondedNanos();
  }

  /** Why the last poll failed; empty if it succeeded, or if there was none. */
  public Optional<String> error() {
    return Optional.ofNullable(poll).map(Poll::error);
  }

  /** The state that it reported to the last poll. */
  public Optional<MemberState> memberState() {
    return response().flatMap(ReportResponse::state);
  }

  public boolean isIn(MemberState state) {
    return memberState().equals(Optional.of(state));
  }

  /** Whether it responded to the last poll, and has not stopped. */
  public boolean isRunning() {
    return report().filter(report -> report.failure().isEmpty()).isPresent();
  }

  public Optional<MemberSettings> settings() {
    return Optional.ofNullable(announcement).map(Announcement::settings);
  }

  /** The result of the last search at {@code address}. */
  public Presence presenceAt(String address) {
    return sighting != null && sighting.address().equals(address)
        ? sighting.presence()
        : Presence.UNKNOWN;
  }
}
