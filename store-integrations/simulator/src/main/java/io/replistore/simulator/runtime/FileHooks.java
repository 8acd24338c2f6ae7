package io.replistore.simulator.runtime;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;
import static io.replistore.simulator.runtime.Hook.Kind.INSTEAD;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.replistore.simulator.runtime.FileEvents.Completion;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Translates the operations of {@code java.nio} and {@code java.io} into {@link FileEvents}. */
public final class FileHooks {
  private static final String PROVIDER = "sun.nio.fs.UnixFileSystemProvider";
  private static final String CHANNEL = "sun.nio.ch.FileChannelImpl";
  private static final String FILE = "java.io.File";
  private static final String STREAM = "java.io.FileOutputStream";
  private static final String RANDOM_ACCESS = "java.io.RandomAccessFile";

  // The private mode bits of RandomAccessFile.
  private static final int MODE_WRITE = 2;
  private static final int MODE_SYNC = 4 | 8;

  private static @Nullable FileEvents listener;

  /** Of the current operation. There is only one, because file operations are never preempted. */
  private static Completion completion = Completion.NONE;

  private interface Event {
    void send(FileEvents events) throws IOException;
  }

  private interface Operation {
    Completion begin(FileEvents events) throws IOException;
  }

  private FileHooks() {}

  /** Replaces the listener. Windows cannot sync a directory, so there it receives nothing. */
  public static void listen(FileEvents events) {
    listener = File.separatorChar == '/' ? events : null;
  }

  /** The JDK also uses files before it can link a lambda, so each hook checks this first. */
  private static boolean isObserved() {
    return listener != null && Task.active() != null;
  }

  private static void send(Event event) {
    FileEvents events = listener;
    if (events == null) {
      return;
    }
    CodeHooks.beginQuiet(); // The listener uses files too.
    try {
      event.send(events);
    } catch (IOException | InvalidPathException e) {
      // The operation itself reports a bad path or a closed file. What is not recorded is not lost.
    } finally {
      CodeHooks.endQuiet();
    }
  }

  private static void begin(Operation operation) {
    completion = Completion.NONE;
    send(events -> completion = operation.begin(events));
  }

  @Hook(
      value = AFTER,
      type = PROVIDER,
      methods = {"createDirectory", "createSymbolicLink", "createLink", "copy", "move"},
      anyArguments = true)
  public static void complete() {
    if (isObserved()) {
      send(events -> completion.run());
      completion = Completion.NONE;
    }
  }

  @Hook(
      value = BEFORE,
      type = PROVIDER,
      methods = {"createDirectory", "createSymbolicLink"},
      anyArguments = true)
  public static void create(Object provider, Path path) {
    if (isObserved()) {
      begin(events -> events.creating(path));
    }
  }

  @Hook(value = BEFORE, type = PROVIDER)
  public static void createLink(Object provider, Path link, Path existing) {
    if (isObserved()) {
      begin(events -> events.linking(link, existing));
    }
  }

  @Hook(value = BEFORE, type = PROVIDER)
  public static void copy(Object provider, Path source, Path target, Object options) {
    if (isObserved()) {
      begin(events -> events.copying(target));
    }
  }

  @Hook(value = BEFORE, type = PROVIDER)
  public static void move(Object provider, Path source, Path target, Object options) {
    if (isObserved()) {
      begin(events -> events.moving(source, target));
    }
  }

  @Hook(value = BEFORE, type = PROVIDER)
  public static void implDelete(Object provider, Path path, boolean mustExist) {
    if (isObserved()) {
      begin(events -> events.deleting(path));
    }
  }

  @Hook(value = AFTER, type = PROVIDER, methods = "implDelete")
  public static boolean completeIf(boolean hasSucceeded) {
    if (hasSucceeded) {
      complete();
    }
    return hasSucceeded;
  }

  @Hook(
      value = BEFORE,
      type = PROVIDER,
      methods = {"newByteChannel", "newFileChannel"})
  public static void open(Object provider, Path path, Set<?> options, Object attributes) {
    if (isObserved()) {
      boolean writes = options.contains(WRITE) || options.contains(APPEND);
      boolean truncates = options.contains(TRUNCATE_EXISTING);
      boolean syncs = options.contains(SYNC) || options.contains(DSYNC);
      begin(events -> writes ? events.opening(path, truncates, syncs) : Completion.NONE);
    }
  }

  @Hook(value = AFTER, type = PROVIDER)
  public static SeekableByteChannel newByteChannel(SeekableByteChannel channel) {
    complete();
    return channel;
  }

  @Hook(value = AFTER, type = PROVIDER)
  public static FileChannel newFileChannel(FileChannel channel) {
    complete();
    return channel;
  }

  /** Its writes and syncs have no hooks, so they count as synchronous. */
  @Hook(value = BEFORE, type = PROVIDER, anyArguments = true)
  public static void newAsynchronousFileChannel(Object provider, Path path) {
    if (isObserved()) {
      send(events -> events.opening(path, false, true).run());
    }
  }

  @Hook(value = AFTER, type = CHANNEL, methods = "<init>", anyArguments = true)
  public static void opened(Object handle, FileDescriptor descriptor, @Nullable String path) {
    if (isObserved() && path != null) {
      send(events -> events.opened(handle, descriptor, Path.of(path)));
    }
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void write(Object channel, @Nullable ByteBuffer source) {
    if (isObserved() && channel instanceof FileChannel file) {
      // position() would close the channel of an interrupted thread, and its exception is dropped.
      send(events ->
          events.writing(file, Thread.currentThread().isInterrupted() ? 0 : file.position()));
    }
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void write(Object channel, ByteBuffer[] sources, int offset, int length) {
    write(channel, null);
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void write(Object channel, @Nullable ByteBuffer source, long position) {
    if (isObserved()) {
      send(events -> events.writing(channel, position));
    }
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void transferTo(Object channel, long position, long count, Object target) {
    write(target, null);
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void transferFrom(Object channel, Object source, long position, long count) {
    write(channel, null, position);
  }

  @Hook(value = BEFORE, type = CHANNEL)
  public static void truncate(Object handle, long size) {
    if (isObserved()) {
      send(events -> events.truncating(handle, size));
    }
  }

  @Hook(value = BEFORE, type = CHANNEL, anyArguments = true)
  public static void map(Object channel, FileChannel.MapMode mode) {
    if (isObserved() && FileChannel.MapMode.READ_WRITE.equals(mode)) {
      send(events -> events.mapping(channel));
    }
  }

  static void synced(Object handle) {
    if (isObserved()) {
      send(events -> events.synced(handle));
    }
  }

  @Hook(
      value = BEFORE,
      type = FILE,
      methods = {"mkdir", "createNewFile"})
  public static void createFile(File file) {
    if (isObserved()) {
      begin(events -> events.creating(file.toPath()));
    }
  }

  @Hook(value = BEFORE, type = FILE)
  public static void renameTo(File source, File target) {
    if (isObserved()) {
      begin(events -> events.moving(source.toPath(), target.toPath()));
    }
  }

  @Hook(value = BEFORE, type = FILE)
  public static void delete(File file) {
    if (isObserved()) {
      begin(events -> events.deleting(file.toPath()));
    }
  }

  @Hook(
      value = AFTER,
      type = FILE,
      methods = {"mkdir", "createNewFile", "renameTo", "delete"})
  public static boolean completeFileIf(boolean hasSucceeded) {
    return completeIf(hasSucceeded);
  }

  @Hook(value = BEFORE, type = STREAM, methods = "open")
  public static void openStream(FileOutputStream stream, String path, boolean appends) {
    if (isObserved()) {
      begin(events -> events.opening(Path.of(path), !appends, false));
    }
  }

  @Hook(value = AFTER, type = STREAM, methods = "open")
  public static void streamOpened(FileOutputStream stream, String path, boolean appends)
      throws IOException {
    complete();
    opened(stream, stream.getFD(), path);
  }

  @Hook(value = BEFORE, type = STREAM, methods = "write", anyArguments = true)
  public static void writeStream(FileOutputStream stream) {
    write(stream, null, FileEvents.END);
  }

  @Hook(value = BEFORE, type = RANDOM_ACCESS, methods = "open")
  public static void openRandomAccess(RandomAccessFile file, String path, int mode) {
    if (isObserved()) {
      boolean writes = (mode & MODE_WRITE) != 0;
      boolean syncs = (mode & MODE_SYNC) != 0;
      begin(events -> writes ? events.opening(Path.of(path), false, syncs) : Completion.NONE);
    }
  }

  @Hook(value = AFTER, type = RANDOM_ACCESS, methods = "open")
  public static void randomAccessOpened(RandomAccessFile file, String path, int mode)
      throws IOException {
    if ((mode & MODE_WRITE) != 0) {
      complete();
      opened(file, file.getFD(), path);
    }
  }

  @Hook(
      value = BEFORE,
      type = RANDOM_ACCESS,
      methods = {"write", "writeBytes", "writeChars"},
      anyArguments = true)
  public static void writeRandomAccess(RandomAccessFile file) {
    if (isObserved()) {
      send(events -> events.writing(file, file.getFilePointer()));
    }
  }

  @Hook(value = INSTEAD, type = RANDOM_ACCESS)
  public static void setLength(RandomAccessFile file, long size) throws IOException {
    truncate(file, size);
    file.setLength(size);
  }
}
