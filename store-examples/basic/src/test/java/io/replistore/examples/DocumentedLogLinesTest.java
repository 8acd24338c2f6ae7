package io.replistore.examples;

import static io.replistore.examples.Repository.INLINE_CODE;
import static io.replistore.examples.Repository.ROOT;
import static io.replistore.examples.Repository.captures;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Operators alert on the log lines that the manual quotes, so the code must write them. */
class DocumentedLogLinesTest {
  /** Lines that the code assembles, and the beginnings of the string literals that it uses. */
  private static final Map<String, List<String>> ASSEMBLED =
      Map.of(
          "a TLS certificate", List.of("a {} certificate", "TLS"),
          "a CA certificate", List.of("a {} certificate", "CA"),
          "a ... listener failed", List.of("{} failed", "a timing listener"),
          "the store uses ... % of its quota", List.of("the store uses ", " % of its quota"));

  private static final Pattern TABLE =
      Pattern.compile("(?m)^\\| Message begins.*\\n((?:\\|.*\\n)+)");
  private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\|([^|]*)");

  /** A message has several words, unlike the name of an option or a field. */
  private static final String MESSAGE = "`([a-z]+:?\\s[^`]+)`";

  private static final List<Pattern> QUOTATIONS =
      Stream.of(
              "\\b[Ll]og(?:s|ged)\\s+(?:as\\s+|the\\s+(?:warning|error|line)\\s+)?" + MESSAGE,
              MESSAGE + "\\s+(?:marks\\s+the\\s+end|is\\s+logged)",
              "(?m)^ *(?:INFO|WARN|ERROR) (.+?)(?: \\w+=.*)?$")
          .map(Pattern::compile)
          .toList();

  private static final Pattern LOGS =
      Pattern.compile("\\blog\\.\\w+\\(|class \\w+Log\\b|enum DutyKind");
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"");

  /** The string literals of all classes that log. */
  private static final List<String> LITERALS = new ArrayList<>();

  @BeforeAll
  static void readLiterals() throws IOException {
    for (Path file : Repository.sources("main")) {
      String source = Files.readString(file);
      if (LOGS.matcher(source).find()) {
        captures(LITERAL, CONCATENATION.matcher(source).replaceAll("")).forEach(LITERALS::add);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("io.replistore.examples.Repository#manual")
  void quotedLines_areWrittenByTheCode(Path page) throws IOException {
    List<String> missing =
        quotedLines(Files.readString(page)).stream().filter(line -> !isWritten(line)).toList();

    assertThat(missing)
        .withFailMessage(
            "%s quotes the log lines %s, but no class that logs has a string that begins like"
                + " that. Quote the beginning of the current message, with ... for each {}. If"
                + " the code assembles the line from several strings, add it to ASSEMBLED in"
                + " DocumentedLogLinesTest.",
            ROOT.relativize(page), missing)
        .isEmpty();
  }

  @Test
  void quotedLines_ofTheReference_areFound() throws IOException {
    assertThat(quotedLines(Files.readString(ROOT.resolve("docs/reference/log-messages.md"))))
        .as("the rows of the table whose header is 'Message begins with'")
        .hasSizeGreaterThan(20);
  }

  @Test
  void quotedLines_areFoundInTablesSentencesAndExamples() {
    String page =
        """
        | Message begins with | Action |
        |---|---|
        | `one`, `two` (error) | Set `peers`. `line four` marks the end. |

        It logs `peers`, and logs the warning `line
          three`.
        INFO line five store=orders
        """;

    assertThat(quotedLines(page))
        .containsExactly("one", "two", "line three", "line four", "line five");
  }

  @Test
  void isWritten_requiresTheBeginningOfAMessage() {
    assertThat(isWritten("leader elected store=... member=")).isTrue();
    assertThat(isWritten("elected store=")).isFalse();
    assertThat(isWritten("a configuration is not valid")).isFalse();
  }

  private static List<String> quotedLines(String markdown) {
    Stream<String> rows =
        captures(TABLE, markdown)
            .flatMap(table -> captures(FIRST_CELL, table))
            .flatMap(cell -> captures(INLINE_CODE, cell));
    return Stream.concat(rows, QUOTATIONS.stream().flatMap(form -> captures(form, markdown)))
        .map(line -> line.replaceAll("\\s+", " "))
        .toList();
  }

  private static boolean isWritten(String line) {
    return ASSEMBLED.getOrDefault(line, List.of(line.replace("...", "{}"))).stream()
        .allMatch(part -> LITERALS.stream().anyMatch(literal -> literal.startsWith(part)));
  }
}
