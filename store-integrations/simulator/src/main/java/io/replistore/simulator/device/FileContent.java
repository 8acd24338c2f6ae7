package io.replistore.simulator.device;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The content of a file, which its hard links share. */
final class FileContent {
  private final List<FileNode> links = new ArrayList<>(1);

  /** Whether its writes are durable without a sync that the simulator sees. */
  boolean isSynchronous;

  FileContent(FileNode node) {
    links.add(node);
  }

  void addLink(FileNode node) {
    links.add(node);
  }

  boolean isLinkedIn(FileNode directory) {
    return links.stream().anyMatch(link -> link.isChildOf(directory));
  }

  /** Null if it has no name in the tree of {@code root}, or is no regular file. */
  @Nullable Path path(FileNode root) {
    return links.stream()
        .filter(link -> link.isIn(root))
        .map(FileNode::path)
        .filter(Files::isRegularFile)
        .findFirst()
        .orElse(null);
  }

  /** The writes to one file since it was last synced. */
  static final class Writes {
    final FileContent content;
    final Drive drive;
    final long sinceNanos;
    private final long syncedSize;

    /** Only read when a write destroys synced bytes, so that appending stays cheap. */
    private byte @Nullable [] synced;

    private long firstChanged;
    private long smallestSize;

    Writes(FileContent content, Drive drive, long sinceNanos, long syncedSize) {
      this.content = content;
      this.drive = drive;
      this.sinceNanos = sinceNanos;
      this.syncedSize = syncedSize;
      firstChanged = syncedSize;
      smallestSize = syncedSize;
    }

    /** Precedes a write at {@code position}, or a truncation to that size. */
    void add(Path file, long position, boolean truncates) throws IOException {
      if (position < 0 || position >= syncedSize) {
        return;
      }
      if (synced == null) {
        synced = Files.readAllBytes(file);
      }
      firstChanged = Math.min(firstChanged, position);
      if (truncates) {
        smallestSize = Math.min(smallestSize, position);
      }
    }

    /** Loses all of them, or all but a truncation, or those after a random offset. */
    void lose(Path path, Random random) throws IOException {
      try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
        int outcome = random.nextInt(3);
        long changedBytes = Math.max(0, file.length() - firstChanged);
        long kept = firstChanged + (outcome == 2 ? random.nextLong(changedBytes + 1) : 0);
        long restored = outcome == 0 ? syncedSize : smallestSize;
        file.setLength(Math.max(kept, restored));
        if (synced != null && kept < restored) {
          file.seek(kept);
          file.write(synced, (int) kept, (int) (restored - kept));
        }
      }
    }
  }
}
