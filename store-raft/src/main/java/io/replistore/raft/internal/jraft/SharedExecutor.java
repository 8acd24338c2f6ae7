package io.replistore.raft.internal.jraft;

import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.replistore.raft.shaded.lang.NonRejectingPool;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The pool on which jraft runs its short tasks. A pool cannot be unregistered from a Raft group, so
 * all groups in this JVM share one. Idle threads exit.
 *
 * <p>jraft's default pool rejects tasks when it is full. If the rejected task was the one that
 * continues replication to a member, that replication would stall forever.
 */
final class SharedExecutor {
  private static final Set<String> GROUPS = ConcurrentHashMap.newKeySet();
  private static final NonRejectingPool POOL = new NonRejectingPool("replistore-raft-shared-");

  private SharedExecutor() {}

  static void useFor(String group) {
    if (GROUPS.add(group)) {
      ThreadPoolsFactory.registerThreadPool(group, POOL);
    }
  }
}
