package io.replistore.raft.fault;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Corrupts files in place, so that processes which have them open see the damage too. */
final class Damage {
  private Damage() {}

  /** Content that does not compress, and so appears verbatim in the files. */
  static byte[] incompressible(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  /** Flips a bit of {@code content} in one of the files below {@code root} that hold it. */
  static void flipBitOf(byte[] content, Path root) {
    for (Path file : filesBelow(root)) {
      int at = indexOf(content, read(file));
      if (at >= 0) {
        flipBit(file, at + content.length / 2, 0);
        return;
      }
    }
    throw new AssertionError("no file below " + root + " holds it");
  }

  /** Flips a random bit of a random file below {@code root}, and returns a description. */
  static String flipAnyBit(Path root, Random random) {
    List<Path> files =
        filesBelow(root).stream().filter(file -> file.toFile().length() > 0).toList();
    Path file = files.get(random.nextInt(files.size()));
    long at = (long) (random.nextDouble() * file.toFile().length());
    int bit = random.nextInt(Byte.SIZE);
    flipBit(file, at, bit);
    return "bit " + bit + " of byte " + at + " in " + root.relativize(file);
  }

  private static void flipBit(Path file, long at, int bit) {
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
      opened.seek(at);
      int was = opened.read();
      opened.seek(at);
      opened.write(was ^ (1 << bit));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Truncates by {@code bytes} the newest file below {@code root} that has the given suffix. */
  static void cutTail(Path root, String suffix, int bytes) {
    Path newest =
        filesBelow(root).stream()
            .filter(file -> file.toString().endsWith(suffix) && file.toFile().length() > bytes)
            .max(Comparator.naturalOrder())
            .orElseThrow();
    try (RandomAccessFile opened = new RandomAccessFile(newest.toFile(), "rw")) {
      opened.setLength(opened.length() - bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int indexOf(byte[] content, byte[] file) {
    for (int i = 0; i <= file.length - content.length; i++) {
      if (file[i] == content[0] && matches(content, file, i)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean matches(byte[] content, byte[] file, int from) {
    return Arrays.equals(content, 0, content.length, file, from, from + content.length);
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> filesBelow(Path root) {
    try (Stream<Path> walk = Files.walk(root)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
