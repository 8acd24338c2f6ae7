package io.replistore.examples;

import static io.replistore.examples.Repository.INLINE_CODE;
import static io.replistore.examples.Repository.ROOT;
import static io.replistore.examples.Repository.captures;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual names only types that a user can import, also after a class is renamed. */
class DocumentedTypesTest {
  private static final String FOREIGN_NAMES =
      "store-examples/basic/src/test/resources/foreign-names.txt";

  /** CamelCase, except in paths, JVM flags, chained calls, file names and settings. */
  private static final Pattern TYPE_NAME =
      Pattern.compile("(?<![\\w/$:+=\"-]|: |\\)\\.)([A-Z][A-Z0-9]*[a-z]\\w*+)(?![=/-]|\\.java\\b)");

  private static final Pattern DECLARATION =
      Pattern.compile("(?m)^ *((?:[a-z-]+ )*)@?(class|interface|enum|record) ([A-Z]\\w*)");
  private static final Pattern API_ENTRY = Pattern.compile("(?m)^store-\\S+ (\\S+)$");

  private static final Set<String> KNOWN = new HashSet<>();

  @BeforeAll
  static void readNames() throws IOException {
    List<String> api =
        captures(API_ENTRY, Files.readString(ROOT.resolve("build/public-api.txt")))
            .map(name -> name.replace('.', '/'))
            .toList();
    for (Path file : Repository.sources("main")) {
      if (api.stream().anyMatch(n -> file.getParent().endsWith(n) || file.endsWith(n + ".java"))) {
        KNOWN.addAll(publicTypes(Files.readString(file)));
      }
    }
    for (String line : Files.readAllLines(ROOT.resolve(FOREIGN_NAMES))) {
      if (!line.startsWith("#")) {
        KNOWN.add(line.strip());
      }
    }
    KNOWN.addAll(DocumentedAlertsTest.alerts());
  }

  @ParameterizedTest
  @MethodSource("io.replistore.examples.Repository#manual")
  void typeNames_arePublic(Path page) throws IOException {
    List<String> unknown = unknownTypes(Files.readString(page));

    assertThat(unknown)
        .withFailMessage(
            "%s names %s, which is no public type of Replistore or java.base. Correct the name, or"
                + " describe an internal class in words or in docs/internals. If the name belongs"
                + " to a library, a product or an example, add it to %s.",
            ROOT.relativize(page), unknown, FOREIGN_NAMES)
        .isEmpty();
  }

  @Test
  void unknownTypes_internalOrMisspelled_areReported() {
    String page =
        "`ThreadActivity`, `List<RaftMember>`, `WatchSignal.Progres`, `@OnLeeder`, `ConfigChecks`";

    assertThat(unknownTypes(page))
        .containsExactly("ThreadActivity", "RaftMember", "Progres", "OnLeeder", "ConfigChecks");
  }

  @Test
  void unknownTypes_publicTypesAndOtherCode_areAccepted() {
    String page =
        "`Progress`, `RaftStoreConfig.Builder`, `ManualTicker`, `SSLContext`, `@Bean`, `CORRUPT`,"
            + " `-XX:+UseZGC`, `Type=exec`, `policy: Never`, `txn().If()`\n```\n`Hidden`\n```\n";

    assertThat(unknownTypes(page)).isEmpty();
  }

  private static List<String> unknownTypes(String markdown) {
    return captures(INLINE_CODE, Repository.prose(markdown))
        .flatMap(code -> captures(TYPE_NAME, code))
        .distinct()
        .filter(name -> !KNOWN.contains(name) && !isInJavaBase(name))
        .toList();
  }

  private static List<String> publicTypes(String source) {
    List<MatchResult> types = DECLARATION.matcher(source).results().toList();
    if (types.isEmpty() || !types.get(0).group(1).contains("public")) {
      return List.of();
    }
    boolean membersArePublic = types.get(0).group(2).equals("interface");
    return types.stream()
        .filter(type -> membersArePublic || type.group(1).contains("public"))
        .map(type -> type.group(3))
        .toList();
  }

  private static boolean isInJavaBase(String name) {
    Module base = Object.class.getModule();
    return base.getPackages().stream()
        .filter(base::isExported)
        .anyMatch(inPackage -> Class.forName(base, inPackage + "." + name) != null);
  }
}
