package io.replistore.simulator.device;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.simulator.device.FileNode.Place;
import java.io.IOException;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/**
 * A creation, rename or deletion that is not durable yet.
 *
 * @param from null for a creation
 * @param to in the trash for a deletion
 * @param removed what it has deleted or replaced, which is now in the trash
 */
record DirectoryChange(
    Drive drive,
    long nanos,
    FileNode node,
    @Nullable Place from,
    Place to,
    @Nullable FileNode removed) {

  /** A rename is atomic, so a sync of either of its directories makes it durable. */
  boolean isIn(FileNode directory) {
    return to.directory().equals(directory) || (from != null && from.directory().equals(directory));
  }

  /** Returns false if a later change that has survived depends on this one. */
  boolean undo(FileNode root, FileNode trash) throws IOException {
    if (!node.isAt(to) || !node.isIn(root) || !Files.exists(to.path(), NOFOLLOW_LINKS)) {
      return false;
    }
    if (from == null) {
      if (node.containsMovedIn()) {
        return false; // A rename never loses both names.
      }
      DurableFiles.deleteTree(to.path());
      node.moveTo(null);
    } else {
      FileNode directory = from.directory();
      if (!directory.isIn(root)
          || directory.isIn(trash)
          || directory.isIn(node)
          || !Files.isDirectory(directory.path())
          || Files.exists(from.path(), NOFOLLOW_LINKS)) {
        return false;
      }
      move(node, from);
      node.isMovedIn &= directory.equals(to.directory());
    }
    if (removed != null && !removed.equals(node)) {
      move(removed, to);
    }
    return true;
  }

  private static void move(FileNode node, Place target) throws IOException {
    Files.move(node.path(), target.path());
    node.moveTo(target);
  }

  /** Frees what only an undo needs. */
  void release(FileNode trash) throws IOException {
    if (removed != null && removed.isChildOf(trash)) {
      Files.deleteIfExists(removed.path());
      removed.moveTo(null);
    }
  }
}
