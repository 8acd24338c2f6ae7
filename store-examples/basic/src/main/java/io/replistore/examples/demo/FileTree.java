package io.replistore.examples.demo;

import io.replistore.api.Bytes;
import io.replistore.api.StoreLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the files of a folder. A link is followed only to a regular file in the same folder. */
final class FileTree extends SimpleFileVisitor<Path> {
  private static final int FILES_MAX = 10_000;
  private static final long TOTAL_BYTES_MAX = 32L << 20;

  private final String prefix;
  private final Path root;
  private final Path realRoot;
  private final Skipped skipped;
  private final Map<Bytes, SourceFile> files = new LinkedHashMap<>();
  private long totalBytes;

  private FileTree(String prefix, Path root, Skipped skipped) throws IOException {
    this.prefix = prefix;
    this.root = root;
    this.realRoot = root.toRealPath();
    this.skipped = skipped;
  }

  /** The files of {@code folders}, with keys below {@code prefix}; counts what is left out. */
  static List<SourceFile> scan(String prefix, Collection<Path> folders, Skipped skipped) {
    List<SourceFile> all = new ArrayList<>();
    try {
      for (Path folder : folders) {
        FileTree tree = new FileTree(prefix, folder, skipped);
        Files.walkFileTree(folder.toRealPath(), tree);
        all.addAll(tree.files.values());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    all.sort(Comparator.comparing(SourceFile::key));
    return all;
  }

  @Override
  public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
    try {
      Path real = path.toRealPath();
      BasicFileAttributes reached = Files.readAttributes(real, BasicFileAttributes.class);
      if (!real.startsWith(realRoot)) {
        skipped.add(Skipped.Reason.LINK_OUT_OF_THE_TREE);
      } else if (!reached.isRegularFile()) {
        skipped.add(Skipped.Reason.NOT_A_REGULAR_FILE);
      } else if (!Files.isReadable(real)) {
        skipped.add(Skipped.Reason.UNREADABLE);
      } else {
        add(path, reached.size());
      }
    } catch (IOException e) {
      skipped.add(Skipped.Reason.UNREADABLE);
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path path, IOException failure) {
    skipped.add(Skipped.Reason.UNREADABLE);
    return FileVisitResult.CONTINUE;
  }

  private void add(Path path, long size) {
    Bytes key = keyOf(path);
    if (size > StoreLimits.DEFAULT.valueBytesMax() - key.length()) {
      skipped.add(Skipped.Reason.LARGER_THAN_A_VALUE);
    } else if (key.length() > StoreLimits.DEFAULT.keyBytesMax()) {
      skipped.add(Skipped.Reason.LONGER_PATH_THAN_A_KEY);
    } else if (files.size() == FILES_MAX || totalBytes + size > TOTAL_BYTES_MAX) {
      skipped.add(Skipped.Reason.BEYOND_THE_SIZE_OF_THE_DEMO);
    } else if (files.putIfAbsent(key, new SourceFile(key, path)) != null) {
      skipped.add(Skipped.Reason.SAME_NAME_AS_TEXT);
    } else {
      totalBytes += size;
    }
  }

  private Bytes keyOf(Path path) {
    StringBuilder key = new StringBuilder(prefix).append(root.toAbsolutePath().getFileName());
    realRoot.relativize(path).forEach(name -> key.append('/').append(name));
    return Bytes.utf8(key.toString());
  }
}
