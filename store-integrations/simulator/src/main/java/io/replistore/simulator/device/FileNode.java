package io.replistore.simulator.device;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A file or directory, which keeps its identity when it or one of its parents is renamed. */
final class FileNode {
  /** A name in a directory. */
  record Place(FileNode directory, String name) {
    Path path() {
      return directory.path().resolve(name);
    }

    /** The node of whatever has this name; nodes are created on first use. */
    FileNode node() {
      FileNode node = directory.children.get(name);
      return node != null ? node : newNode();
    }

    FileNode newNode() {
      FileNode node = new FileNode();
      node.moveTo(this);
      return node;
    }
  }

  private final Map<String, FileNode> children = new HashMap<>();
  private @Nullable Place place;
  private FileContent content = new FileContent(this);

  /** Whether a rename has brought it here from another directory. */
  boolean isMovedIn;

  /** The machine that has last created, renamed or deleted it. */
  @Nullable Drive changedBy;

  /** The node at {@code realPath}, if this is the root. */
  FileNode find(Path realPath) {
    FileNode node = this;
    for (Path name : realPath) {
      node = new Place(node, name.toString()).node();
    }
    return node;
  }

  /** Only meaningful while it {@link #isIn} the root. */
  Path path() {
    return place == null ? Path.of("/") : place.path();
  }

  FileContent content() {
    return content;
  }

  /** Makes it a hard link to {@code existing}. */
  void link(FileNode existing) {
    content = existing.content;
    content.addLink(this);
  }

  boolean isAt(Place expected) {
    return expected.equals(place);
  }

  /** Whether it is {@code ancestor} or below it. */
  boolean isIn(FileNode ancestor) {
    return equals(ancestor) || (place != null && place.directory.isIn(ancestor));
  }

  boolean mayBeChangedByOtherThan(@Nullable Drive drive) {
    return (changedBy != null && !changedBy.equals(drive))
        || (place != null && place.directory.mayBeChangedByOtherThan(drive));
  }

  boolean isChildOf(FileNode directory) {
    return place != null && place.directory.equals(directory);
  }

  boolean containsMovedIn() {
    return children.values().stream().anyMatch(node -> node.isMovedIn || node.containsMovedIn());
  }

  /** Replaces the node at {@code target}; null removes this one from the tree. */
  void moveTo(@Nullable Place target) {
    if (place != null) {
      place.directory.children.remove(place.name);
    }
    FileNode replaced = target == null ? null : target.directory.children.put(target.name, this);
    if (replaced != null) {
      replaced.place = null;
    }
    place = target;
  }
}
