package io.replistore.raft.internal.data.snapshot;

import io.replistore.api.error.CorruptionException;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.raft.internal.io.disk.Checksums;
import io.replistore.raft.internal.io.jraft.SnapshotSizes;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.Snapshot;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of a snapshot: the directory {@code state}, as written by {@link
 * StateMachine#saveSnapshot}. Each file has a checksum of its content and one of the snapshot's
 * metadata (index, term and members). jraft verifies neither, so they are verified here before use.
 */
final class SnapshotFiles {
  private static final String DIRECTORY = "state";

  private SnapshotFiles() {}

  static Path directory(Snapshot snapshot) {
    return Path.of(snapshot.getPath(), DIRECTORY);
  }

  /** Adds all files to the snapshot, with their checksums. This reads every file. */
  static void addAll(SnapshotWriter writer) throws IOException {
    addAll(writer, writer.getCurrentMeta());
  }

  /**
   * Adds all files to a snapshot that the Raft node did not start.
   *
   * @param about the metadata that the snapshot will have
   */
  static void addAll(SnapshotWriter writer, SnapshotMeta about) throws IOException {
    Path root = Path.of(writer.getPath());
    for (Path file : filesBelow(directory(writer))) {
      String name = root.relativize(file).toString().replace('\\', '/');
      LocalFileMeta meta =
          SnapshotSizes.describe(file).setChecksum(checksum(file) + "," + checksum(about)).build();
      if (!writer.addFile(name, meta)) {
        throw new IOException("duplicate file in snapshot: " + name);
      }
    }
  }

  /**
   * Reads the file unless this thread was interrupted, because reading all files may take minutes.
   */
  private static String checksum(Path file) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new ClosedByInterruptException();
    }
    return Checksums.of(file);
  }

  private static String checksum(SnapshotMeta meta) {
    return Checksums.of(meta.toByteArray());
  }

  /**
   * Verifies the snapshot's metadata against its checksum; reads no other file.
   *
   * @throws CorruptionException if the metadata is corrupt
   */
  static void verifyMeta(SnapshotReader reader, SnapshotMeta meta) {
    String expected = "," + checksum(meta);
    Set<String> files = reader.listFiles();
    if (files.isEmpty()
        || !files.stream().allMatch(name -> checksumOf(reader, name).endsWith(expected))) {
      throw new CorruptionException("snapshot metadata is corrupt");
    }
  }

  private static String checksumOf(SnapshotReader reader, String name) {
    return reader.getFileMeta(name) instanceof LocalFileMeta meta ? meta.getChecksum() : "";
  }

  /**
   * Verifies all files against their checksums.
   *
   * @throws CorruptionException if a checksum is wrong or missing
   */
  static void verify(SnapshotReader reader) throws IOException {
    Path root = Path.of(reader.getPath());
    for (String name : reader.listFiles()) {
      Path file = root.resolve(name);
      boolean matches =
          Files.isRegularFile(file) && checksumOf(reader, name).startsWith(checksum(file) + ",");
      if (!matches) {
        throw new CorruptionException("snapshot file is corrupt or missing: " + name);
      }
    }
    if (reader.listFiles().size() < filesBelow(directory(reader)).size()) {
      throw new CorruptionException("snapshot contains files that its metadata does not list");
    }
  }

  private static List<Path> filesBelow(Path directory) throws IOException {
    try (Stream<Path> walk = Files.walk(directory)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
