package io.replistore.examples;

import static io.replistore.examples.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Every log call of every module passes the class {@code Log}, which escapes it. */
class EscapedLoggingTest {
  private static final List<Path> NOT_THE_LIBRARY =
      List.of(ROOT.resolve("build"), ROOT.resolve("store-examples"));

  private static final Pattern LOGGING_LIBRARY =
      Pattern.compile(
          "\\b(LoggerFactory|LogFactory|System|Logger)\\.getLog|import org\\.slf4j\\.(?!Logger(Factory)?;)");
  private static final Pattern ESCAPED_CALL =
      Pattern.compile("\\blog\\.\\w+\\(\\s*\"(?:[^\"\\\\]|\\\\.)*+\",\\s*Log\\.escaped\\(");
  private static final Pattern USE = Pattern.compile("\\blog\\b\\s*(\\.\\w|::|[,)])");

  /** The adapters, and the filter of gRPC's own log. */
  private static final List<String> ADAPTERS = List.of("Slf4jLog.java", "GrpcLog.java");

  private static boolean bypasses(String source) {
    if (!LOGGING_LIBRARY.matcher(source).find()) {
      return false;
    }
    return !source.contains("Logger log =")
        || USE.matcher(ESCAPED_CALL.matcher(source).replaceAll("")).find();
  }

  @Test
  void noClass_logsPastTheEscaping() throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path file : Repository.sources("main")) {
      if (NOT_THE_LIBRARY.stream().noneMatch(file::startsWith)
          && ADAPTERS.stream().noneMatch(file::endsWith)
          && bypasses(Files.readString(file))) {
        found.add(ROOT.relativize(file));
      }
    }

    assertThat(found)
        .as("declare the logger as: private static final Log log = Slf4jLog.of(Owner.class)")
        .isEmpty();
  }

  @Test
  void directCalls_areFound() {
    String logger = "Logger log = LoggerFactory.getLogger(A.class); ";

    assertThat(bypasses(logger + "log.warn(\"failed\", e);")).isTrue();
    assertThat(bypasses(logger + "run(log::warn);")).isTrue();
    assertThat(bypasses("LoggerFactory.getLogger(A.class).warn(text);")).isTrue();
    assertThat(bypasses(logger + "log.warn(\"failed\", Log.escaped(e));")).isFalse();
  }
}
