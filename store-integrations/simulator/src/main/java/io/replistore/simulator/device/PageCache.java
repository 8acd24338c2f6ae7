package io.replistore.simulator.device;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.replistore.simulator.device.FileContent.Writes;
import io.replistore.simulator.device.FileNode.Place;
import io.replistore.simulator.runtime.CodeHooks;
import io.replistore.simulator.runtime.FileEvents;
import io.replistore.simulator.runtime.Scheduler;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the machines have written but not synced. The real files always show the newest state; this
 * keeps what is needed to take changes back at a power failure.
 *
 * <p>All machines share one instance, because they can share a directory. The changes of the test
 * itself are durable immediately, and so are those outside the directories for temporary files.
 */
final class PageCache implements FileEvents {
  /** Linux's default for {@code vm.dirty_expire_centisecs}. */
  private static final long WRITE_BACK_NANOS = 30_000_000_000L;

  private record Handle(
      Object owner, FileDescriptor descriptor, FileNode node, @Nullable Drive drive) {}

  private final Scheduler scheduler;
  private final List<Path> scope;
  private final FileNode root = new FileNode();

  /** Holds deleted files until their deletion is durable. */
  private final FileNode trash;

  /** Oldest first. Unsynced deletions of snapshots make it long. */
  private final List<DirectoryChange> changes = new ArrayList<>();

  private final List<Writes> writes = new ArrayList<>();

  /** Not a map, because all identity hashes are equal. */
  private final List<Handle> handles = new ArrayList<>();

  private int trashed;

  PageCache(Scheduler scheduler, Path directory) {
    this.scheduler = scheduler;
    try {
      trash = node(Files.createDirectories(directory.resolve(".trash")));
      Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
      scope = List.of(directory.toRealPath(), temporary.toRealPath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Completion creating(Path path) throws IOException {
    if (Files.exists(path, NOFOLLOW_LINKS)) {
      return Completion.NONE;
    }
    Place place = place(path);
    FileNode node = place.newNode();
    return () -> record(node, null, place, null);
  }

  @Override
  public Completion linking(Path link, Path existing) throws IOException {
    Completion creation = creating(link);
    return () -> {
      place(link).node().link(place(existing).node());
      creation.run();
    };
  }

  @Override
  public Completion copying(Path target) throws IOException {
    Place place = place(target);
    Completion deletion = deleting(target);
    return () -> {
      deletion.run();
      FileNode node = place.newNode();
      record(node, null, place, null);
      Drive drive = driveFor(place.path());
      if (drive != null) {
        writes.add(new Writes(node.content(), drive, scheduler.now(), 0));
      }
    };
  }

  @Override
  public Completion moving(Path source, Path target) throws IOException {
    Place from = place(source);
    Place to = place(target);
    boolean replaces = Files.exists(target, NOFOLLOW_LINKS);
    if (from.equals(to)) {
      return Completion.NONE;
    }
    Place kept = replaces ? keep(to) : null;
    return () -> {
      FileNode replaced = kept == null ? null : to.node();
      if (replaced != null) {
        replaced.moveTo(kept);
      }
      FileNode node = from.node();
      node.moveTo(to);
      node.isMovedIn |= !from.directory().equals(to.directory());
      record(node, from, to, replaced);
    };
  }

  @Override
  public Completion deleting(Path path) throws IOException {
    if (!Files.exists(path, NOFOLLOW_LINKS)) {
      return Completion.NONE;
    }
    Place from = place(path);
    Place kept = keep(from);
    return () -> {
      FileNode node = from.node();
      node.moveTo(kept);
      if (kept != null) {
        record(node, from, kept, node);
      }
    };
  }

  /** Saves a file or empty directory in the trash; null if its removal cannot be undone. */
  private @Nullable Place keep(Place place) throws IOException {
    Path path = place.path();
    if (driveFor(path) == null) {
      return null;
    }
    Place kept = new Place(trash, Integer.toString(++trashed));
    if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
      try {
        Files.createLink(kept.path(), path);
        return kept;
      } catch (FileSystemException e) {
        // It is on another file system.
      }
    }
    Files.copy(path, kept.path(), NOFOLLOW_LINKS, COPY_ATTRIBUTES);
    return kept;
  }

  private void record(FileNode node, @Nullable Place from, Place to, @Nullable FileNode removed)
      throws IOException {
    Drive drive = driveFor(to.path());
    beforeChange(node, drive);
    if (drive != null && (from == null || driveFor(from.path()) != null)) {
      node.changedBy = drive;
      changes.add(new DirectoryChange(drive, scheduler.now(), node, from, to, removed));
    }
  }

  /** What another machine builds on has left the cache of the machine that wrote it. */
  private void beforeChange(FileNode node, @Nullable Drive drive) throws IOException {
    writeBack();
    if (node.mayBeChangedByOtherThan(drive)) {
      settle(change -> !change.drive().equals(drive) && node.isIn(change.node()));
    }
    writes.removeIf(w -> !w.drive.equals(drive) && w.content.equals(node.content()));
  }

  @Override
  public Completion opening(Path path, boolean truncates, boolean syncs) throws IOException {
    Completion creation = creating(path);
    FileNode node = Files.exists(path) ? node(path) : place(path).node();
    if (syncs) {
      makeSynchronous(node.content());
    } else if (truncates && Files.isWritable(path)) {
      // The old content must be read now, but is only at risk if the file is really opened.
      Writes unsynced = write(node, 0, false);
      return () -> {
        if (unsynced != null) {
          unsynced.add(path, 0, true);
        }
      };
    }
    return creation;
  }

  @Override
  public void opened(Object handle, FileDescriptor descriptor, Path path) throws IOException {
    handles.removeIf(known -> !known.descriptor.valid());
    FileNode shared = nodeOf(descriptor);
    handles.add(new Handle(handle, descriptor, shared != null ? shared : node(path), caller()));
  }

  @Override
  public void writing(Object handle, long position) throws IOException {
    write(nodeOf(handle), position, false);
  }

  @Override
  public void truncating(Object handle, long size) throws IOException {
    write(nodeOf(handle), size, true);
  }

  private @Nullable Writes write(@Nullable FileNode node, long position, boolean truncates)
      throws IOException {
    Path path = node == null ? null : node.content().path(root);
    if (node == null || path == null || node.content().isSynchronous) {
      return null;
    }
    Drive drive = driveFor(path);
    beforeChange(node, drive);
    if (drive == null) {
      return null;
    }
    FileContent content = node.content();
    Writes unsynced = writes.stream().filter(w -> w.content.equals(content)).findAny().orElse(null);
    if (unsynced == null) {
      unsynced = new Writes(content, drive, scheduler.now(), Files.size(path));
      writes.add(unsynced);
    }
    unsynced.add(path, position, truncates);
    return unsynced;
  }

  @Override
  public void mapping(Object handle) {
    FileNode node = nodeOf(handle);
    if (node != null) {
      makeSynchronous(node.content());
    }
  }

  private void makeSynchronous(FileContent content) {
    content.isSynchronous = true;
    writes.removeIf(w -> w.content.equals(content));
  }

  @Override
  public void synced(Object handle) throws IOException {
    FileNode node = nodeOf(handle);
    if (node == null) {
      flush(caller()); // It was opened without an event, so it can be any file.
    } else {
      if (Files.isDirectory(node.path())) {
        settle(change -> change.isIn(node));
      }
      writes.removeIf(w -> w.content.equals(node.content()));
    }
  }

  /** Native code has synced {@code directory} and the files in it. */
  void syncedNatively(Path directory) throws IOException {
    FileNode node = node(directory);
    settle(change -> change.isIn(node));
    writes.removeIf(w -> w.content.isLinkedIn(node));
  }

  /** Makes everything durable that {@code drive} has written. */
  void flush(@Nullable Drive drive) throws IOException {
    settle(change -> change.drive().equals(drive));
    writes.removeIf(w -> w.drive.equals(drive));
  }

  /** Forgets the open files of a process that has ended. */
  void closeAll(Drive drive) {
    handles.removeIf(handle -> drive.equals(handle.drive));
  }

  /** Takes back some of what {@code drive} has not synced, and returns whether it did. */
  boolean losePower(Drive drive, Random random) throws IOException {
    writeBack();
    // Losing everything finds a missing sync; losing a part finds a wrong order.
    double chance = random.nextBoolean() ? 1 : random.nextDouble();
    boolean hasLost = false;
    for (Writes unsynced : writes) {
      Path path = unsynced.drive.equals(drive) ? unsynced.content.path(root) : null;
      if (path != null && random.nextDouble() < chance && Files.isWritable(path)) {
        unsynced.lose(path, random);
        hasLost = true;
      }
    }
    chance = random.nextBoolean() ? 1 : random.nextDouble();
    for (int i = changes.size() - 1; i >= 0; i--) {
      if (changes.get(i).drive().equals(drive) && random.nextDouble() < chance) {
        hasLost |= changes.get(i).undo(root, trash);
      }
    }
    flush(drive);
    return hasLost;
  }

  private void writeBack() throws IOException {
    long expired = scheduler.now() - WRITE_BACK_NANOS;
    int count = 0;
    for (; count < changes.size() && changes.get(count).nanos() <= expired; count++) {
      changes.get(count).release(trash);
    }
    changes.subList(0, count).clear();
    writes.removeIf(w -> w.sinceNanos <= expired);
  }

  private void settle(Predicate<DirectoryChange> isDurable) throws IOException {
    List<DirectoryChange> durable = changes.stream().filter(isDurable).toList();
    changes.removeIf(isDurable);
    for (DirectoryChange change : durable) {
      change.release(trash);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable FileNode nodeOf(Object handle) {
    for (Handle known : handles) {
      if (known.owner == handle || known.descriptor == handle) {
        return known.node;
      }
    }
    return null;
  }

  private FileNode node(Path path) throws IOException {
    return root.find(path.toRealPath());
  }

  private Place place(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    if (parent == null) {
      throw new NoSuchFileException(path + "/..");
    }
    return new Place(node(parent), String.valueOf(path.getFileName()));
  }

  /** The drive whose power failure can take back the caller's change to {@code path}. */
  private @Nullable Drive driveFor(Path path) {
    return scope.stream().anyMatch(path::startsWith) ? caller() : null;
  }

  private @Nullable Drive caller() {
    return scheduler.caller().group().disk() instanceof Drive drive ? drive : null;
  }

  /** Runs {@code action} without events for the files that it uses. */
  static void quietly(Completion action) {
    CodeHooks.beginQuiet();
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      CodeHooks.endQuiet();
    }
  }
}
