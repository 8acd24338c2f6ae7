package io.replistore.spring.internal.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.spring.internal.config.FallbackSearch.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which stored properties have failed a start of this instance. It uses a local file,
 * because Spring reports the failure after closing the store, and because there may be no quorum
 * until this instance runs. The file has no values. It has a paragraph for each group of a {@link
 * FallbackSearch}: a line with a digest, the attempt, the stalls and the number of suspects, and
 * then a line for each suspect and each excluded property.
 */
final class FailedStart {
  private static final Log log = Slf4jLog.of(FailedStart.class);

  private final StorePropertiesReader reader;
  private final Path file;
  private final String version;

  FailedStart(
      StorePropertiesReader reader, @Nullable Path dataDirectory, String owner, String version) {
    this.reader = reader;
    this.version = version;
    this.file =
        dataDirectory != null && Files.isDirectory(dataDirectory)
            ? dataDirectory.resolve("FAILED_START")
            : Path.of(
                System.getProperty("java.io.tmpdir"), "replistore-failed-start-" + digest(owner));
  }

  Path file() {
    return file;
  }

  /** Returns false if the file cannot be written. */
  boolean save(FallbackSearch search, Map<String, Object> stored) {
    List<String> paragraphs = new ArrayList<>();
    for (Group group : search.groups()) {
      paragraphs.add(
          "%s %s %s %s\n%s"
              .formatted(
                  fingerprint(group.known(), stored),
                  group.attempt(),
                  search.stalls(),
                  group.suspects().size(),
                  String.join("\n", group.known())));
    }
    try {
      if (!paragraphs.isEmpty()) {
        Path written = Files.createTempFile(file.getParent(), "FAILED_START", null);
        Files.writeString(written, String.join("\n\n", paragraphs));
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
      } else if (Files.exists(file)) {
        Files.delete(file);
      }
      return true;
    } catch (IOException e) {
      log.error("cannot update the record of failed starts path={}", file, e);
      return false;
    }
  }

  /** The search, without the groups whose failure a start with {@code stored} may not have. */
  FallbackSearch read(Map<String, Object> stored) {
    List<Group> groups = new ArrayList<>();
    int stalls = 0;
    try {
      for (String paragraph : Files.readString(file).split("\n\n", -1)) {
        List<String> names = paragraph.lines().skip(1).toList();
        List<String> head = List.of(paragraph.lines().findFirst().orElse("").split(" ", -1));
        if (names.isEmpty() || !head.get(0).equals(fingerprint(names, stored))) {
          continue;
        }
        int count = Integer.parseInt(head.get(3));
        groups.add(
            new Group(
                names.subList(0, count),
                Integer.parseUnsignedInt(head.get(1)),
                names.subList(count, names.size())));
        stalls = Integer.parseInt(head.get(2));
      }
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return FallbackSearch.NONE; // normally there is no file
    }
    groups.removeIf(Group::isExhausted);
    return new FallbackSearch(groups, stalls);
  }

  /**
   * Identifies the values of {@code names}, and what else may have caused the failure: the
   * application, and the properties that the same beans receive from outside the store.
   */
  private String fingerprint(List<String> names, Map<String, Object> stored) {
    Map<String, Object> suspected = new HashMap<>(stored);
    suspected.keySet().retainAll(names);
    StoredInputs inputs = reader.inputs(suspected);
    Set<String> parts = new TreeSet<>();
    Set<String> properties = new HashSet<>(names);
    for (ConfiguredBean bean : reader.beans()) {
      parts.add(bean.name());
      if (names.stream().anyMatch(bean.uses(inputs))) {
        bean.properties(inputs)
            .filter(name -> !name.startsWith("random."))
            .forEach(properties::add);
      }
    }
    properties.forEach(name -> parts.add(name + "=" + inputs.value(name)));
    return digest(version + parts);
  }

  private static String digest(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
