package io.replistore.simulator.device;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that the member on one disk treats as durable: its vote, its identity and its snapshot.
 * They are compared directly before and after a power failure, so a repair or an operator that
 * replaces them on purpose needs no exception.
 */
final class DurableState {
  private static final int REPORTED_FILES_MAX = 3;

  /** The working copies of a recovery or a restore, which a crash may lose. */
  private static final Pattern TEMPORARY = Pattern.compile("recovery\\.tmp|staging|\\.copy\\d");

  private final Map<Path, List<String>> contents = new TreeMap<>();

  /** From now on, the member acts on the present content of a small file or of a directory. */
  void add(Path path) throws IOException {
    if (!TEMPORARY.matcher(path.toString()).find()) {
      contents.put(path, describe(path));
    }
  }

  /** After a fault has destroyed files, the member may still be rewriting them. */
  void clear() {
    contents.clear();
  }

  /** Forgets what has been changed or removed since it was added. */
  void beforePowerFailure() throws IOException {
    for (Path path : List.copyOf(contents.keySet())) {
      List<String> now = describe(path);
      if (now.isEmpty() || !now.equals(contents.get(path))) {
        contents.remove(path);
      }
    }
  }

  /** Describes each file that the power failure has changed. */
  List<String> findLosses() throws IOException {
    List<String> losses = new ArrayList<>();
    for (Map.Entry<Path, List<String>> before : contents.entrySet()) {
      List<String> now = describe(before.getKey());
      if (!now.equals(before.getValue())) {
        losses.add(
            before.getKey().getFileName()
                + " had "
                + difference(before.getValue(), now)
                + " and has "
                + difference(now, before.getValue()));
      }
    }
    return losses;
  }

  private static String difference(List<String> parts, List<String> others) {
    List<String> own =
        parts.stream().filter(part -> !others.contains(part)).limit(REPORTED_FILES_MAX).toList();
    return own.isEmpty() ? "nothing in its place" : String.join(", ", own);
  }

  /** The text of a file, or the files of a directory; empty if it is missing. */
  private static List<String> describe(Path path) throws IOException {
    if (Files.isRegularFile(path)) {
      return List.of('"' + Files.readString(path, ISO_8859_1).strip().replace('\n', ' ') + '"');
    }
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(path)) {
      return files
          .filter(Files::isRegularFile)
          .sorted()
          .map(file -> path.relativize(file) + " (" + file.toFile().length() + " bytes)")
          .toList();
    }
  }
}
