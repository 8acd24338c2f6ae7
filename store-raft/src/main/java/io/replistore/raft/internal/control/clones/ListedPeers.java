package io.replistore.raft.internal.control.clones;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.common.context.Members;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Compares the addresses in {@code peers} or {@code join} with the stored ones. Any thread. */
final class ListedPeers {
  private final Members members;
  private final Map<MemberId, String> listed;

  /** A list that was right at the start is not held against this member when others move. */
  private final boolean wereAllElsewhere;

  ListedPeers(RaftStoreConfig config, Members members) {
    this.members = members;
    listed = new HashMap<>(config.peers().isEmpty() ? config.contacts() : config.peers());
    listed.remove(members.self());
    listed.values().removeIf(String::isEmpty);
    wereAllElsewhere = !listed.isEmpty() && differFromTable();
  }

  /**
   * Whether this member and all peers that it lists are at other addresses than the stored ones.
   * Either the whole cluster has moved, or the directory was copied to another environment.
   */
  boolean areAllElsewhere() {
    return wereAllElsewhere && differFromTable();
  }

  private boolean differFromTable() {
    return members.otherAddress().isPresent()
        && members.table().members().stream()
            .noneMatch(one -> one.address().equals(listed.get(one.id())));
  }

  /** The listed address of {@code other}, if it differs from the stored one. */
  Optional<String> elsewhere(MemberEntry other) {
    return Optional.ofNullable(listed.get(other.id())).filter(one -> !one.equals(other.address()));
  }

  /**
   * Whether {@code address} may belong to the cluster that this directory was copied from. This
   * member's own does not, even if it was a peer's: a leader must reach itself to record it.
   */
  boolean isLeftBehind(String address) {
    return areAllElsewhere()
        && !address.equals(members.selfAddress())
        && !listed.containsValue(address)
        && members.table().members().stream().anyMatch(one -> one.address().equals(address));
  }
}
