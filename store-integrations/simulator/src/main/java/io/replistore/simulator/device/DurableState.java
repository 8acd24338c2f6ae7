package io.replistore.simulator.device;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files that the member on one disk treats as durable: its vote, its identity and its snapshot.
 * They are compared directly before and after a power failure, so a repair or an operator that
 * replaces them on purpose needs no exception.
 */
final class DurableState {
  private static final String MISSING = "nothing";

  private final Map<Path, String> contents = new TreeMap<>();

  /** From now on, the member acts on the present content of a small file or of a directory. */
  void add(Path path) throws IOException {
    contents.put(path, describe(path));
  }

  /** Forgets what has been changed or removed since it was added. */
  void beforePowerFailure() throws IOException {
    for (Path path : List.copyOf(contents.keySet())) {
      String now = describe(path);
      if (now.equals(MISSING) || !now.equals(contents.get(path))) {
        contents.remove(path);
      }
    }
  }

  /** Describes each file that the power failure has changed. */
  List<String> findLosses() throws IOException {
    List<String> losses = new ArrayList<>();
    for (Map.Entry<Path, String> before : contents.entrySet()) {
      String now = describe(before.getKey());
      if (!now.equals(before.getValue())) {
        losses.add(before.getKey().getFileName() + " had " + before.getValue() + " and has " + now);
      }
    }
    return losses;
  }

  private static String describe(Path path) throws IOException {
    if (Files.isRegularFile(path)) {
      return '"' + Files.readString(path, ISO_8859_1).strip().replace('\n', ' ') + '"';
    }
    if (!Files.isDirectory(path)) {
      return MISSING;
    }
    try (Stream<Path> files = Files.walk(path)) {
      return files
          .filter(Files::isRegularFile)
          .sorted()
          .map(file -> path.relativize(file) + " (" + file.toFile().length() + " bytes)")
          .toList()
          .toString();
    }
  }
}
