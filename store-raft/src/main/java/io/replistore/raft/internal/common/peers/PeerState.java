package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.MemberReport;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.util.Optional;

/**
 * The one answer to "does that peer have the data?". Bootstrap, repair, recovery, the clone check
 * and readiness all decide from it.
 *
 * @param index the last log entry that the peer knows to be committed; 0 if it has not reported one
 * @param hasStopped whether it has stopped after a failure, so that it cannot vote
 */
public record PeerState(Kind kind, long index, boolean hasStopped) {
  public static final PeerState SILENT = new PeerState(Kind.SILENT, 0, false);

  /** A rejected release is not asked, so it must be assumed to have data. */
  static final PeerState UNSUPPORTED = new PeerState(Kind.HAS_DATA, 0, false);

  /** What a peer is, by its last response. */
  public enum Kind {
    /** It has no log entry, and knows of no cluster. */
    EMPTY,
    /** It has no log entry, and waits to be admitted to a cluster that it has heard of. */
    WAITING,
    HAS_DATA,
    /** Its files are damaged. They may still hold writes that no other member has. */
    DAMAGED,
    /** Its data comes from another bootstrap. */
    OTHER_CLUSTER,
    /** It did not respond, which says nothing about its data. */
    SILENT
  }

  /**
   * Classifies a peer that has responded.
   *
   * @param report its last status report; a request carries only the header
   */
  public static PeerState of(MessageHeader own, MessageHeader peer, Optional<MemberReport> report) {
    if (own.isOtherClusterThan(peer)) {
      return new PeerState(Kind.OTHER_CLUSTER, 0, false);
    }
    Kind withoutEntries = peer.incarnation() > Incarnation.FIRST ? Kind.WAITING : Kind.EMPTY;
    Kind kind = peer.hasEntries() ? Kind.HAS_DATA : withoutEntries;
    return report.map(known -> of(kind, known)).orElse(new PeerState(kind, 0, false));
  }

  /** Classifies a peer with this member's cluster ID by its report alone. */
  public static PeerState of(MemberReport report) {
    return of(report.appliedIndex() > 0 ? Kind.HAS_DATA : Kind.EMPTY, report);
  }

  private static PeerState of(Kind unlessDamaged, MemberReport report) {
    boolean hasStopped = report.failure().isPresent();
    boolean isDamaged = hasStopped && report.alarms().contains(Alarm.CORRUPT);
    return new PeerState(
        isDamaged ? Kind.DAMAGED : unlessDamaged, report.committedIndex(), hasStopped);
  }

  public boolean is(Kind other) {
    return kind == other;
  }

  /** Whether it has responded that it holds nothing. Only this is evidence of a loss. */
  public boolean isWithoutData() {
    return kind == Kind.EMPTY || kind == Kind.WAITING;
  }

  /** Whether it has responded, and holds files of any cluster in any condition. */
  public boolean mayHaveData() {
    return kind != Kind.SILENT && !isWithoutData();
  }

  /** Whether it runs with this cluster's data. */
  public boolean isIntact() {
    return kind == Kind.HAS_DATA && !hasStopped;
  }
}
