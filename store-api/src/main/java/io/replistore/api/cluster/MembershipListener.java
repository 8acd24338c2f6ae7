package io.replistore.api.cluster;

import java.util.List;

/**
 * A listener that is notified when the membership of the cluster changes, as far as one member
 * knows.
 *
 * <p>Threads, order and exceptions are as documented for {@link LeadershipListener}; if the
 * membership changes several times before a call can be made, only the latest list is reported. A
 * member that learns that it was removed reports a list without itself before it stops.
 *
 * <pre>{@code
 * store.cluster().addMembershipListener(members -> System.out.println("members: " + members));
 * }</pre>
 */
@FunctionalInterface
public interface MembershipListener {
  /** Called with the new {@code members}, sorted by name. */
  void onMembersChanged(List<Member> members);
}
