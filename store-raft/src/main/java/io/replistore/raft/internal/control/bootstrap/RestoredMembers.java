package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks a restored directory against the configuration before its cluster is bootstrapped. */
public final class RestoredMembers {
  private RestoredMembers() {}

  /**
   * Throws if the restore omitted a configured initial member. Each member would otherwise
   * bootstrap the cluster that it was restored for, and all of these clusters would be healthy.
   */
  public static void check(MemberTable restored, Set<MemberId> configured) {
    List<MemberId> members = restored.members().stream().map(MemberEntry::id).toList();
    if (!members.containsAll(configured)) {
      throw new InvalidConfigException(
          "peers",
          new TreeSet<>(configured).toString(),
          "must be the initial members that the backup was restored for, "
              + members
              + ": empty the data directory, and restore again with all initial members in --peers");
    }
  }
}
