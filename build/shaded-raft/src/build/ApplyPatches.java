import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Applies a directory of patches to unpacked sources: {@code ApplyPatches PATCHES SOURCES OUTPUT}.
 *
 * <p>A unified diff would carry the upstream lines as context, so a patch instead locates its edits
 * by short anchors and holds our own lines only. It consists of these directives:
 *
 * <pre>
 * # TEXT              the reason for the patch
 * test CLASS#METHOD   a test that fails without it
 * class NAME          selects the class to edit
 * method NAME/ARITY   selects the method that the following anchors refer to
 * before ANCHOR       inserts above the line with ANCHOR
 * after ANCHOR        inserts below that line
 * replace ANCHOR      replaces ANCHOR
 * delete ANCHOR       deletes that line
 * end                 inserts above the closing brace of the method
 * below               inserts members below the method
 * | TEXT              a line to insert
 * </pre>
 *
 * An anchor must occur exactly once in its method; {@code [2/3] ANCHOR} is the second of exactly
 * three. Anything else fails the build. Anchors refer to the original source, never to the result
 * of another patch.
 */
public final class ApplyPatches {
  private static final String NOTICE = "/* Modified by Replistore: see src/patches. */ ";
  private static final Pattern ORDINAL = Pattern.compile("\\[(\\d+)/(\\d+)] (.+)");

  private record Span(int start, int end) {}

  private record Edit(Span span, StringBuilder text) {}

  private final Path sources;
  private final Map<String, Source> classes = new HashMap<>();
  private Source selected;

  private ApplyPatches(Path sources) {
    this.sources = sources;
  }

  public static void main(String[] args) throws IOException {
    ApplyPatches patcher = new ApplyPatches(Path.of(args[1]));
    try (Stream<Path> files = Files.list(Path.of(args[0]))) {
      for (Path patch : files.filter(f -> f.toString().endsWith(".edits")).sorted().toList()) {
        patcher.read(patch);
      }
    }
    patcher.write(Path.of(args[2]));
  }

  private void read(Path patch) throws IOException {
    selected = null;
    List<String> lines = Files.readAllLines(patch);
    for (int i = 0; i < lines.size(); i++) {
      String[] words = (lines.get(i).strip() + " ").split(" ", 2);
      try {
        run(words[0], words[1].stripTrailing());
      } catch (IllegalArgumentException e) {
        System.err.println("[ERROR] " + patch + ":" + (i + 1) + ": " + e.getMessage());
        System.exit(1);
      }
    }
  }

  private void run(String directive, String argument) throws IOException {
    switch (directive) {
      case "", "#", "test" -> {}
      case "class" -> select(argument.replace('.', '/') + ".java");
      default -> {
        require(selected != null, "`" + directive + "` needs a `class` directive before it");
        selected.run(directive, argument);
      }
    }
  }

  private void select(String file) throws IOException {
    if (!classes.containsKey(file)) {
      require(Files.exists(sources.resolve(file)), "there is no " + file + " in " + sources);
      classes.put(file, new Source(Files.readString(sources.resolve(file))));
    }
    selected = classes.get(file);
    selected.method = null;
  }

  private void write(Path output) throws IOException {
    // Otherwise a class whose last patch was removed would stay patched.
    if (Files.exists(output)) {
      try (Stream<Path> old = Files.walk(output)) {
        for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
    for (Map.Entry<String, Source> each : classes.entrySet()) {
      Path file = output.resolve(each.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, NOTICE + each.getValue().patched());
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** An upstream source file and the edits that all patches make to it. */
  private static final class Source {
    private final String text;
    private final Map<String, List<Span>> methods = new HashMap<>();
    private final List<Edit> edits = new ArrayList<>();
    private Span method;

    Source(String original) throws IOException {
      text = original.replace("\r\n", "\n");
      findMethods();
    }

    void run(String directive, String argument) {
      if (directive.equals("method")) {
        List<Span> found = methods.getOrDefault(argument, List.of());
        require(found.size() == 1, "expected 1 method " + argument + ", found " + found.size());
        method = found.get(0);
        return;
      }
      require(method != null, "`" + directive + "` needs a `method` directive before it");
      switch (directive) {
        case "before" -> insertAt(lineOf(find(argument)).start());
        case "after" -> insertAt(lineOf(find(argument)).end());
        case "replace" -> replace(find(argument));
        case "delete" -> replace(lineOf(find(argument)));
        case "end" -> insertAt(method.end() - 1);
        case "below" -> insertAt(lineOf(method).end());
        case "|" -> edits.get(edits.size() - 1).text().append(argument).append('\n');
        default -> throw new IllegalArgumentException("unknown directive `" + directive + "`");
      }
    }

    private void insertAt(int position) {
      replace(new Span(position, position));
    }

    private void replace(Span span) {
      require(
          edits.stream().noneMatch(e -> e.span.start < span.end && span.start < e.span.end),
          "overlaps an earlier edit");
      edits.add(new Edit(span, new StringBuilder()));
    }

    String patched() {
      edits.sort(Comparator.comparing((Edit e) -> e.span.start).thenComparing(e -> e.span.end));
      StringBuilder result = new StringBuilder();
      int copied = 0;
      for (Edit edit : edits) {
        result.append(text, copied, edit.span.start).append(edit.text);
        copied = edit.span.end;
      }
      return result.append(text, copied, text.length()).toString();
    }

    private Span lineOf(Span span) {
      return new Span(text.lastIndexOf('\n', span.start) + 1, text.indexOf('\n', span.end) + 1);
    }

    private Span find(String anchor) {
      Matcher ordinal = ORDINAL.matcher(anchor);
      boolean isNumbered = ordinal.matches();
      int expected = isNumbered ? Integer.parseInt(ordinal.group(2)) : 1;
      List<MatchResult> found =
          Pattern.compile(isNumbered ? ordinal.group(3) : anchor, Pattern.LITERAL)
              .matcher(text)
              .region(method.start, method.end)
              .results()
              .toList();
      require(
          found.size() == expected,
          "expected " + expected + " of `" + anchor + "` in the method, found " + found.size());
      MatchResult match = found.get(isNumbered ? Integer.parseInt(ordinal.group(1)) - 1 : 0);
      return new Span(match.start(), match.end());
    }

    private void findMethods() throws IOException {
      JavaFileObject file =
          new SimpleJavaFileObject(URI.create("string:///A.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
              return text;
            }
          };
      JavacTask task =
          (JavacTask)
              ToolProvider.getSystemJavaCompiler()
                  .getTask(null, null, null, null, null, List.of(file));
      CompilationUnitTree unit = task.parse().iterator().next();
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitMethod(MethodTree tree, Void unused) {
          int start = (int) positions.getStartPosition(unit, tree);
          int end = (int) positions.getEndPosition(unit, tree);
          String signature = tree.getName() + "/" + tree.getParameters().size();
          methods.computeIfAbsent(signature, s -> new ArrayList<>()).add(new Span(start, end));
          return super.visitMethod(tree, unused);
        }
      }.scan(unit, null);
    }
  }
}
