package io.replistore.raft.internal.io.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Linux's open file description lock. It conflicts with the JDK's locks, and ends with its process
 * as they do. But it belongs to one descriptor, so it survives when the process closes another one.
 */
final class DescriptorLock implements AutoCloseable {
  private static final Log log = Slf4jLog.of(DescriptorLock.class);

  /** The constants and the calling convention below hold for these, with glibc and with musl. */
  private static final Set<String> ARCHITECTURES = Set.of("amd64", "aarch64");

  private static final int O_RDWR = 2;
  private static final int O_CLOEXEC = 0x80000;
  private static final int F_OFD_SETLK = 37;
  private static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;
  private static final int FLOCK_BYTES = 32;
  private static final int FLOCK_START_OFFSET = 8;
  private static final int NONE = -1;

  private final AtomicInteger descriptor = new AtomicInteger(NONE);

  /** Whether the platform lacks these locks. */
  static boolean isUnavailable() {
    return !"Linux".equals(System.getProperty("os.name"))
        || !ARCHITECTURES.contains(System.getProperty("os.arch", ""));
  }

  /**
   * Locks {@code file} from the byte {@code start} on. The file stays open after a failure too,
   * because closing it would release the JDK's locks.
   *
   * @return false if another process has a lock there, or the file system rejects this kind
   */
  boolean tryLock(Path file, long start) {
    // A string may not represent the name in the JVM's encoding. The URI has its exact bytes.
    String name = URLDecoder.decode(file.toUri().getRawPath().replace("+", "%2B"), ISO_8859_1);
    try (Arena arena = Arena.ofConfined()) {
      long address = copy((name + '\0').getBytes(ISO_8859_1), arena);
      descriptor.set(call("open", address, O_RDWR | O_CLOEXEC, 0));
      return descriptor.get() != NONE && set(descriptor.get(), F_WRLCK, start);
    } catch (UnsupportedOperationException e) {
      return false; // This JVM cannot call the C library.
    } catch (IllegalCallerException e) {
      log.warn(
          "the JVM denies native access, so reading this file releases the directory's lock; add"
              + " --enable-native-access={} file={}",
          Objects.requireNonNullElse(getClass().getModule().getName(), "ALL-UNNAMED"),
          file);
      return false;
    }
  }

  private static boolean set(int descriptor, short type, long start) {
    ByteBuffer flock = ByteBuffer.allocate(FLOCK_BYTES).order(ByteOrder.nativeOrder());
    flock.putShort(0, type).putLong(FLOCK_START_OFFSET, start);
    try (Arena arena = Arena.ofConfined()) {
      return call("fcntl", descriptor, F_OFD_SETLK, copy(flock.array(), arena)) == 0;
    }
  }

  private static long copy(byte[] bytes, Arena arena) {
    return arena
        .allocate(bytes.length, Long.BYTES)
        .copyFrom(MemorySegment.ofArray(bytes))
        .address();
  }

  /** Releases the lock. Idempotent. */
  @Override
  public void close() {
    int open = descriptor.getAndSet(NONE);
    if (open != NONE) {
      // A child process shares the descriptor between its fork and its exec, and would keep the
      // lock.
      boolean _ = set(open, F_UNLCK, 0);
      int _ = call("close", open, 0, 0);
    }
  }

  /**
   * Each signature costs CPU time at startup, so one, which the linker caches, serves all three
   * functions. Their arguments are passed in registers, and {@code open} and {@code fcntl} are
   * variadic from the third.
   */
  @SuppressWarnings("restricted") // The JVM names the flag in its warning.
  private static int call(String name, long first, long second, long third) {
    Linker linker = Linker.nativeLinker();
    MemorySegment function =
        linker.defaultLookup().find(name).orElseThrow(UnsupportedOperationException::new);
    MethodHandle handle =
        linker.downcallHandle(
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG),
            Linker.Option.firstVariadicArg(2));
    try {
      return (int) handle.invokeExact(function, first, second, third);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("a native call throws no checked exception", e);
    }
  }
}
