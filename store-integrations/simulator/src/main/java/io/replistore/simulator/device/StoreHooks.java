package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.core.internal.common.util.ThreadFailures;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.shaded.lang.NonRejectingPool;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.PoolHooks;
import io.replistore.simulator.runtime.SystemHooks;
import io.replistore.simulator.runtime.Task;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The hooks in Replistore itself, which needs no code for being simulated. */
public final class StoreHooks {
  private static final String LOCK_IDENTITY = "io.replistore.raft.internal.io.disk.LockIdentity";

  private StoreHooks() {}

  /** Gives each member that {@code RaftStore.open} opens the simulated network. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.MemberEnvironment")
  public static @Nullable Network tcp(RaftStoreConfig config) {
    return Task.current() == null ? null : World.current().fabric();
  }

  /** See {@link World#setMinimumVersion}. */
  @Hook(value = AFTER, type = "io.replistore.raft.internal.io.MemberEnvironment")
  public static ClusterVersion minimumVersion(ClusterVersion real) {
    ClusterVersion simulated = Task.current() == null ? real : World.current().minimumVersion();
    return simulated.isBefore(real) ? simulated : real;
  }

  /** A run must not depend on the free space of the real disk. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.disk.FreeSpace", methods = "of")
  public static OptionalLong freeSpace(Path directory) {
    return SystemHooks.disk() instanceof Drive drive ? drive.freeBytes() : OptionalLong.empty();
  }

  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.disk.FreeSpace")
  public static OptionalLong sizeOf(Path directory) {
    Volume volume = volume();
    return volume == null ? OptionalLong.empty() : OptionalLong.of(volume.sizeBytes());
  }

  /** A member must count the same files as its volume. */
  @Hook(value = AFTER, type = "io.replistore.raft.internal.io.disk.DirectoryVolume")
  public static long fileBytes(long realBytes) {
    Volume volume = volume();
    return volume == null ? realBytes : volume.dataBytes();
  }

  /** Each simulated process has a machine of its own, with a local file system. */
  @Hook(value = BEFORE, type = LOCK_IDENTITY)
  public static @Nullable String bootId() {
    return SystemHooks.disk() instanceof Drive drive ? drive.bootId() : null;
  }

  @Hook(value = BEFORE, type = LOCK_IDENTITY)
  public static @Nullable String processId() {
    return SystemHooks.disk() instanceof Drive drive ? drive.processId() : null;
  }

  @Hook(value = BEFORE, type = LOCK_IDENTITY)
  public static @Nullable String fileSystem(Path root) {
    return SystemHooks.disk() instanceof Drive ? "ext4" : null;
  }

  /** A kill closes the files of a simulated process, but would miss a native descriptor. */
  @Hook(value = AFTER, type = "io.replistore.raft.internal.io.disk.DescriptorLock")
  public static boolean isUnavailable(boolean isUnavailable) {
    return isUnavailable || Task.current() != null;
  }

  private static @Nullable Volume volume() {
    return SystemHooks.disk() instanceof Drive drive ? drive.volume() : null;
  }

  /** jraft does extra work for its guarded messages, so a run would depend on the log level. */
  @Hook(
      value = AFTER,
      type = "io.replistore.raft.shaded.log.DetailLogger",
      methods = {"isDebugEnabled", "isInfoEnabled", "isWarnEnabled"})
  public static boolean isLogged(boolean isEnabled) {
    return false;
  }

  /** A killed member never leaves this static list, which would keep its whole run on the heap. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.jraft.node.SharedExecutor")
  public static void add(Object executor, ThreadFailures member) {
    if (Task.current() != null) {
      World.current().atEnd(() -> forget(executor, member));
    }
  }

  private static void forget(Object executor, ThreadFailures member) {
    try {
      Method remove = executor.getClass().getDeclaredMethod("remove", ThreadFailures.class);
      remove.setAccessible(true);
      remove.invoke(executor, member);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("store-simulator and store-raft must have the same version", e);
    }
  }

  /** jraft's pools are static, and each process needs its own. */
  @Hook(value = BEFORE, type = "io.replistore.raft.shaded.lang.NonRejectingPool")
  public static boolean execute(NonRejectingPool pool, Runnable work) {
    Task me = Task.active();
    if (me == null || !PoolHooks.isStatic(me, pool)) {
      return false;
    }
    me.group()
        .local(pool, NonRejectingPool.class, () -> new NonRejectingPool("replistore-raft-"))
        .execute(work);
    return true;
  }
}
