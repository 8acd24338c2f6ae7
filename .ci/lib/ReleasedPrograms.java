// Compiles a release's examples, and the Java blocks of its manual, against this version.
// The arguments are a directory with that release's sources and pages, and the jars to compile
// against.

import module java.compiler;
import javax.tools.ToolProvider;

static final Path INTENDED = Path.of("build/intended-breaks.txt");
static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```");

/** A line of {@link #INTENDED}. */
record Break(String file, String error, String upgradeStep) {
  boolean matches(Diagnostic<? extends JavaFileObject> found) {
    return path(found).endsWith(file) && found.getMessage(Locale.ROOT).contains(error);
  }
}

void main(String[] args) throws IOException {
  Path release = Path.of(args[0]).toAbsolutePath();
  List<Path> classPath = Stream.of(args).skip(1).map(Path::of).toList();
  Map<Path, BitSet> documented = documentedLines(release);
  List<Diagnostic<? extends JavaFileObject>> errors =
      compile(release, documented.keySet(), classPath).stream()
          .filter(found -> found.getKind() == Diagnostic.Kind.ERROR)
          .filter(found -> documented.containsKey(path(found)))
          .filter(found -> documented.get(path(found)).get((int) found.getLineNumber()))
          .toList();

  List<Break> intended = intendedBreaks();
  List<String> problems = new ArrayList<>();
  errors.stream()
      .filter(error -> intended.stream().noneMatch(each -> each.matches(error)))
      .forEach(error -> problems.add(error.toString().replace(release + "/", "")));
  intended.stream()
      .filter(each -> errors.stream().noneMatch(each::matches))
      .forEach(each -> problems.add("no error matches " + each));
  String note = Files.readString(newestNote());
  intended.stream()
      .filter(each -> !note.contains(each.upgradeStep()))
      .forEach(each -> problems.add("the release note lacks the step of " + each));

  problems.forEach(IO::println);
  IO.println("%d sources, %d errors".formatted(documented.size(), errors.size()));
  if (!problems.isEmpty()) {
    IO.println("Restore the API, or list each intended error with its upgrade step in " + INTENDED);
    System.exit(1);
  }
}

/**
 * The lines that must compile: whole examples, and the Java blocks in other sources. The rest of
 * those sources, and some tests of the examples, use internal classes, which may change freely.
 */
Map<Path, BitSet> documentedLines(Path release) throws IOException {
  Map<Path, String> sources = new TreeMap<>();
  Map<Path, BitSet> documented = new TreeMap<>();
  for (Path file : find(release, "**.java")) {
    String text = Files.readString(file);
    sources.put(file, stripped(text));
    // Several examples annotate the same package.
    if (file.startsWith(release.resolve("store-examples"))
        && !file.endsWith("package-info.java")
        && !text.contains(".internal.")) {
      documented.computeIfAbsent(file, _ -> new BitSet()).set(1, lines(text) + 1);
    }
  }
  for (Path page : find(release, "**.md")) {
    for (MatchResult match : JAVA_BLOCK.matcher(Files.readString(page)).results().toList()) {
      String block = stripped(match.group(1));
      Path file =
          Stream.concat(documented.keySet().stream(), sources.keySet().stream())
              .filter(source -> sources.get(source).contains(block))
              .findFirst()
              .orElseThrow(
                  () -> new IllegalStateException("no source has " + block + " of " + page));
      String text = sources.get(file);
      int first = lines(text.substring(0, text.indexOf(block))) + 1;
      documented.computeIfAbsent(file, _ -> new BitSet()).set(first, first + lines(block));
    }
  }
  return documented;
}

/** Takes the helpers of tests from the release, and nothing else. */
List<Diagnostic<? extends JavaFileObject>> compile(
    Path release, Set<Path> sources, List<Path> classPath) throws IOException {
  JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
  DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
  try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, null)) {
    List<Path> helpers = new ArrayList<>(find(release, "**/src/test/java"));
    helpers.removeIf(root -> Files.exists(root.resolve("module-info.java")));
    files.setLocationFromPaths(StandardLocation.SOURCE_PATH, helpers);
    files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
    // Checks all types and exceptions, even after an error, and writes no classes.
    List<String> options =
        List.of(
            "-proc:none",
            "-Xmaxerrs",
            "100000",
            "--should-stop=ifError=FLOW",
            "--should-stop=ifNoError=FLOW");
    javac
        .getTask(null, files, found, options, null, files.getJavaFileObjectsFromPaths(sources))
        .call();
  }
  return found.getDiagnostics();
}

/** The changelog lists the newest note first. */
Path newestNote() throws IOException {
  Pattern link = Pattern.compile("docs/releases/[\\d.]+md");
  return Path.of(
      link.matcher(Files.readString(Path.of("CHANGELOG.md")))
          .results()
          .findFirst()
          .orElseThrow()
          .group());
}

List<Break> intendedBreaks() throws IOException {
  List<Break> breaks = new ArrayList<>();
  for (String line : Files.readAllLines(INTENDED)) {
    if (!line.isBlank() && !line.startsWith("#")) {
      String[] fields = line.strip().split(" +\\| +");
      if (fields.length != 3) {
        throw new IllegalStateException("expected a file, an error and an upgrade step: " + line);
      }
      breaks.add(new Break(fields[0], fields[1], fields[2]));
    }
  }
  return breaks;
}

static Path path(Diagnostic<? extends JavaFileObject> found) {
  if (found.getSource() == null) {
    throw new IllegalStateException("the compiler has failed: " + found);
  }
  return Path.of(found.getSource().toUri());
}

static int lines(String text) {
  return (int) text.chars().filter(c -> c == '\n').count();
}

static String stripped(String text) {
  return text.lines().map(line -> line.strip() + "\n").collect(Collectors.joining());
}

static List<Path> find(Path root, String glob) throws IOException {
  try (Stream<Path> files = Files.walk(root)) {
    return files
        .filter(root.getFileSystem().getPathMatcher("glob:" + glob)::matches)
        .sorted()
        .toList();
  }
}
