package io.replistore.raft.internal.bootstrap;

import io.replistore.core.members.Incarnation;
import org.jspecify.annotations.Nullable;

/** The responses of one instance to a member that has no data. Not thread-safe. */
final class PeerRecord {
  /** The number of consecutive unanswered requests after which an instance is unreachable. */
  private static final int SILENCES = 3;

  private @Nullable MessageHeader last;
  private boolean isOlderRelease;
  private boolean wasEmpty;
  private int silences;

  void onHeader(MessageHeader header) {
    last = header;
    isOlderRelease = false;
    wasEmpty |= !header.hasEntries();
    silences = 0;
  }

  void onOlderRelease() {
    isOlderRelease = true;
    silences = 0;
  }

  void onSilence() {
    silences = Math.min(SILENCES, silences + 1);
  }

  /** See {@link PeerState#of}. An instance that was ready still counts when it goes silent. */
  PeerState state(long base, boolean isBound) {
    PeerState reported = last == null ? null : PeerState.of(last, base, isBound, wasEmpty);
    if (silences == SILENCES && reported != PeerState.READY) {
      return PeerState.UNREACHABLE;
    }
    if (isOlderRelease) {
      return PeerState.OLDER_RELEASE;
    }
    return reported == null ? PeerState.UNKNOWN : reported;
  }

  /** Whether the instance cannot wait any longer, or has already begun to bootstrap. */
  boolean needsLeader() {
    return last != null && (last.needsLeader() || last.incarnation() == Incarnation.FIRST);
  }
}
