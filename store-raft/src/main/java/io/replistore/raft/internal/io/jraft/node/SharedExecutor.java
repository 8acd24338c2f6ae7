package io.replistore.raft.internal.io.jraft.node;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadPoolsFactory;
import io.replistore.raft.shaded.lang.NonRejectingPool;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The executor on which jraft runs the short tasks of a Raft group. It cannot be unregistered, so
 * it has no threads of its own: all groups in this JVM share one pool, whose idle threads exit.
 *
 * <p>jraft's default pool rejects tasks when it is full. If the rejected task was the one that
 * continues replication to a member, that replication would stall forever. For the same reason, an
 * {@link Error} in a task stops the group's members in this JVM, of which there is normally one.
 */
final class SharedExecutor extends ThreadPoolExecutor {
  private static final Map<String, SharedExecutor> GROUPS = new ConcurrentHashMap<>();
  private static final NonRejectingPool POOL = new NonRejectingPool("replistore-raft-shared-");

  /** An array, because an iterator needs memory. */
  private volatile ThreadFailures[] members = {};

  private SharedExecutor() {
    super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
  }

  static SharedExecutor of(String group) {
    return GROUPS.computeIfAbsent(group, SharedExecutor::register);
  }

  private static SharedExecutor register(String group) {
    SharedExecutor executor = new SharedExecutor();
    ThreadPoolsFactory.registerThreadPool(group, executor);
    return executor;
  }

  synchronized void add(ThreadFailures member) {
    members =
        Stream.concat(Arrays.stream(members), Stream.of(member)).toArray(ThreadFailures[]::new);
  }

  synchronized void remove(ThreadFailures member) {
    members = Arrays.stream(members).filter(each -> each != member).toArray(ThreadFailures[]::new);
  }

  @Override
  public Future<?> submit(Runnable task) {
    return POOL.submit(() -> run(task));
  }

  @Override
  public void execute(Runnable task) {
    var _ = submit(task);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (Error e) {
      for (ThreadFailures member : members) {
        member.report(e);
      }
      throw e;
    }
  }
}
