package io.replistore.raft.internal.jraft;

import static java.util.Map.entry;

import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.FSMCallerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.NodeImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.Replicator;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.ReplicatorGroupImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import io.replistore.raft.shaded.disruptor.dsl.Disruptor;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads jraft's private fields by reflection, because it does not expose some components that we
 * must close or query. This is safe because we ship our own pinned copy, and a test checks that
 * each field still exists after an upgrade.
 */
public final class Internals {
  /** Every field that is read, by the class that declares it. */
  static final Map<Class<?>, Set<String>> FIELDS =
      Map.ofEntries(
          entry(AbstractClientService.class, Set.of("rpcExecutor")),
          entry(
              NodeImpl.class,
              Set.of(
                  "applyDisruptor",
                  "applyQueue",
                  "ballotBox",
                  "currTerm",
                  "electionTimer",
                  "fsmCaller",
                  "logManager",
                  "logStorage",
                  "metaStorage",
                  "readOnlyService",
                  "replicatorGroup",
                  "rpcService",
                  "snapshotExecutor",
                  "snapshotTimer",
                  "stepDownTimer",
                  "timerManager",
                  "voteTimer",
                  "writeLock")),
          entry(BallotBox.class, Set.of("opts")),
          entry(Disruptor.class, Set.of("exceptionHandler")),
          entry(FSMCallerImpl.class, Set.of("disruptor")),
          entry(LogManagerImpl.class, Set.of("disruptor", "diskId", "hasError", "lastSnapshotId")),
          entry(ReadOnlyServiceImpl.class, Set.of("scheduledExecutorService")),
          entry(
              Replicator.class,
              Set.of("catchUpClosure", "hasSucceeded", "reader", "state", "waitId")),
          entry(ReplicatorGroupImpl.class, Set.of("replicatorMap")),
          entry(
              RocksDBLogStorage.class,
              Set.of("confHandle", "db", "defaultHandle", "readLock", "writeOptions")),
          entry(ThreadId.class, Set.of("lock")));

  /** By class and name; some are read for each request. */
  private static final Map<Class<?>, Map<String, Field>> FOUND = new ConcurrentHashMap<>();

  private Internals() {}

  /**
   * The value of a field, null if that or {@code owner} is null.
   *
   * @throws IllegalStateException if there is no such field, or it is not in {@link #FIELDS}
   */
  public static @Nullable Object read(@Nullable Object owner, String name) {
    if (owner == null) {
      return null;
    }
    Class<?> type = owner.getClass();
    Field field =
        FOUND
            .computeIfAbsent(type, key -> new ConcurrentHashMap<>())
            .computeIfAbsent(name, key -> find(type, name));
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(missing(type, name), e);
    }
  }

  private static Field find(Class<?> owner, String name) {
    for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
      if (FIELDS.getOrDefault(type, Set.of()).contains(name)) {
        try {
          Field field = type.getDeclaredField(name);
          field.setAccessible(true);
          return field;
        } catch (NoSuchFieldException e) {
          // Try the superclass.
        }
      }
    }
    throw new IllegalStateException(missing(owner, name));
  }

  private static String missing(Class<?> owner, String name) {
    return "jraft has no readable field "
        + name
        + " in "
        + owner.getSimpleName()
        + ": see Internals.FIELDS and docs/internals/jraft-patches.md";
  }
}
