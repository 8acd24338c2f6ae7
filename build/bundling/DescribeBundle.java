import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes the NOTICE, the licences and the Maven metadata of a jar that bundles libraries, as an
 * archive for the shade plugin: {@code DescribeBundle ROOT GROUP:ARTIFACT:VERSION LIST ARCHIVE}.
 * LIST is the output of {@code dependency:list}, with file names.
 */
public final class DescribeBundle {
  private static final String NOTICES = "build/bundling/notices.txt";
  private static final Pattern DEPENDENCY =
      Pattern.compile("(\\S+?):(\\S+?):jar:(?:[^:\\s]+:)?([^:\\s]+):(?:compile|runtime):(.+\\.jar)");
  private static final Pattern LICENCE = Pattern.compile("licenses/\\S+\\.txt");

  /** Fixed, for reproducible builds. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private record Library(String group, String artifact, String version) {
    boolean isNamedIn(String notice) {
      List<String> words = List.of(notice.split("[\\s(),]+"));
      return words.contains(group + ":*") || words.contains(group + ":" + artifact);
    }

    @Override
    public String toString() {
      return group + ":" + artifact + ":" + version;
    }
  }

  private final Set<Library> libraries = new TreeSet<>(Comparator.comparing(Library::toString));

  /** The text of each file below META-INF. */
  private final Map<String, String> files = new TreeMap<>();

  public static void main(String[] arguments) throws IOException {
    DescribeBundle bundle = new DescribeBundle();
    String[] own = arguments[1].split(":");
    bundle.libraries.add(new Library(own[0], own[1], own[2]));
    bundle.readDependencies(Path.of(arguments[2]));
    bundle.addLegalFiles(Path.of(arguments[0]));
    bundle.libraries.forEach(bundle::addMetadata);
    bundle.write(Path.of(arguments[3]));
  }

  private void readDependencies(Path list) throws IOException {
    for (String line : Files.readAllLines(list)) {
      Matcher dependency = DEPENDENCY.matcher(line);
      if (dependency.find()) {
        libraries.add(new Library(dependency.group(1), dependency.group(2), dependency.group(3)));
        readNestedLibraries(dependency.group(4));
      } else if (line.contains(":jar:")) {
        throw new IllegalArgumentException("cannot parse '" + line + "' in " + list);
      }
    }
  }

  /** A dependency may bundle libraries itself, as the kernels and Netty do. */
  private void readNestedLibraries(String file) throws IOException {
    try (ZipFile jar = new ZipFile(file)) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().endsWith("/pom.properties")) {
          Properties pom = new Properties();
          pom.load(jar.getInputStream(entry));
          libraries.add(
              new Library(
                  pom.getProperty("groupId"),
                  pom.getProperty("artifactId"),
                  pom.getProperty("version")));
        }
      }
    }
  }

  private void addLegalFiles(Path root) throws IOException {
    Path notices = root.resolve(NOTICES);
    String notice = selectNotices(List.of(Files.readString(notices).strip().split("\n\n")));
    files.put("NOTICE", notice);
    files.put("LICENSE", Files.readString(root.resolve("LICENSE")));
    for (Matcher licence = LICENCE.matcher(notice); licence.find(); ) {
      files.put(licence.group(), Files.readString(notices.resolveSibling(licence.group())));
    }
  }

  private String selectNotices(List<String> all) {
    List<Library> unknown =
        libraries.stream().filter(library -> all.stream().noneMatch(library::isNamedIn)).toList();
    if (!unknown.isEmpty()) {
      throw new IllegalStateException(
          "bundled without a notice: " + unknown + "; exclude them, or add them to " + NOTICES);
    }
    List<String> selected =
        all.stream()
            .filter(notice -> libraries.stream().anyMatch(library -> library.isNamedIn(notice)))
            .toList();
    return String.join("\n\n", selected) + "\n";
  }

  private void addMetadata(Library library) {
    String directory = "maven/" + library.group() + "/" + library.artifact();
    String text =
        "artifactId=%s\ngroupId=%s\nversion=%s\n"
            .formatted(library.artifact(), library.group(), library.version());
    if (files.putIfAbsent(directory + "/pom.properties", text) != null) {
      // Netty's own copy of JCTools need not have the version that jraft uses.
      files.put(directory + "-" + library.version() + "/pom.properties", text);
    }
  }

  private void write(Path archive) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(archive))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry("META-INF/" + file.getKey());
        entry.setTimeLocal(ENTRY_TIME);
        out.putNextEntry(entry);
        out.write(file.getValue().getBytes(UTF_8));
      }
    }
  }
}
