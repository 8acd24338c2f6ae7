package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.FileLock;
import org.jspecify.annotations.Nullable;

/** The hooks for files, and for what cannot be simulated. */
public final class SystemHooks {
  private static final String CHANNEL = "sun.nio.ch.FileChannelImpl";

  private SystemHooks() {}

  /** The disk of the calling thread's process; null for the test itself. */
  public static TaskGroup.@Nullable Disk disk() {
    Task me = Task.active();
    return me == null ? null : me.group.disk;
  }

  @Hook(value = BEFORE, type = CHANNEL, anyArguments = true)
  public static void write() throws IOException {
    TaskGroup.Disk disk = disk();
    if (disk != null) {
      disk.write();
    }
  }

  /** Nothing has to survive a real crash, so the real fsync is skipped. */
  @Hook(value = BEFORE, type = CHANNEL, anyArguments = true)
  public static boolean force(Object file) throws IOException {
    TaskGroup.Disk disk = disk();
    if (disk != null) {
      disk.sync();
    }
    FileHooks.synced(file);
    return Task.current() != null;
  }

  @Hook(value = INSTEAD, type = "java.io.FileDescriptor")
  public static void sync(FileDescriptor file) throws IOException {
    if (!force(file)) {
      file.sync();
    }
  }

  @Hook(
      value = AFTER,
      type = CHANNEL,
      methods = {"lock", "tryLock"})
  public static @Nullable FileLock locked(@Nullable FileLock lock) {
    TaskGroup.Disk disk = disk();
    if (disk != null && lock != null) {
      disk.opened(lock.channel());
    }
    return lock;
  }

  @Hook(
      value = BEFORE,
      type = "sun.nio.ch.Net",
      methods = {"socket", "serverSocket"},
      anyArguments = true)
  public static void socket() {
    reject("opens a socket; replace the remote service with an object in the test");
  }

  @Hook(value = BEFORE, type = "java.lang.ProcessBuilder", anyArguments = true)
  public static void start() {
    reject("starts an operating system process; use Simulation.process instead");
  }

  @Hook(value = BEFORE, type = "java.lang.Runtime", anyArguments = true)
  public static void exit() {
    reject("exits the JVM; throw an exception instead");
  }

  /**
   * Drops listeners of the JVM's management beans, such as Micrometer's for garbage collections.
   * The JVM would call them on a real thread, at real times, and keep them after a kill.
   */
  @Hook(
      value = BEFORE,
      type = "sun.management.NotificationEmitterSupport",
      methods = {"addNotificationListener", "removeNotificationListener"},
      anyArguments = true)
  public static boolean ignoresListener() {
    return Task.current() != null;
  }

  private static void reject(String action) {
    Task me = Task.active();
    if (me != null) {
      me.scheduler.fail(new AssertionError("cannot be simulated: " + me + " " + action));
      me.checkAlive();
    }
  }
}
