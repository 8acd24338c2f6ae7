package io.replistore.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.KeyText;
import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.SettingsReader;
import io.replistore.core.internal.common.settings.StoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** A property means the same with and without Spring. */
class BothReadersTest {
  private static final String DIRECTORY = "replistore.data-directory";
  private static final Path DATA = Path.of("no such", "data").toAbsolutePath();
  private static final List<BiFunction<StoreKind, Map<String, Object>, Settings>> READERS =
      List.of((mode, source) -> SettingsReader.read(mode, null, source), BothReadersTest::spring);

  /** A value, its spellings, and texts that are rejected. */
  private record Forms(Object value, List<String> valid, List<String> invalid) {
    Forms(Object value, List<String> valid, String... invalid) {
      this(value, valid, List.of(invalid));
    }
  }

  private static Forms formsOf(Option<?> option) {
    List<String> times = List.of("20s", "20S", "20000", "PT20S", "\"20s\"");
    Duration time = Duration.ofSeconds(20);
    if (option == Options.HISTORY) {
      return new Forms(AutoCompaction.keepFor(time), times, "2", "-1s");
    }
    if (option == Options.FINALIZE_UPGRADE_AFTER) {
      return new Forms(time, List.of("20s", "PT20S", "'20s'"), "20000", "-1s");
    }
    if (option.format() == Format.SIZE) {
      return new Forms(1L << 30, List.of("1GB", "1 Gi", "1073741824", "\"1g\""), "2");
    }
    return switch (option.format().type().getSimpleName()) {
      case "String" -> new Forms("x", List.of("x", " x\u00A0", "\"x\"", "'x'"));
      case "List" ->
          new Forms(List.of("x", "y"), List.of("x,y", " x , y,", "\"x,y\"", "'x', \"y\""));
      case "Boolean" -> new Forms(true, List.of("true", "ON", "Yes", "1", "\"true\""), "maybe");
      case "Integer" ->
          new Forms(
              1000, List.of("1000", "+01000", "1 000", "0x3E8", "'1000'"), "1.5", "4294967296");
      case "Long" -> new Forms(1000L, List.of("1000", "0x3e8", "\"1000\""), "many");
      case "Duration" -> new Forms(time, times, "2", "-1s", "${TIME}");
      case "Path" ->
          new Forms(DATA, List.of(DATA.toString(), "\"" + DATA + "\"", DATA.toUri().toString()));
      default -> throw new AssertionError("no forms for " + option);
    };
  }

  private static Settings spring(StoreKind mode, Map<String, Object> source) {
    MockEnvironment environment = new MockEnvironment();
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("mode", Map.of("replistore.mode", "'" + mode + "'")));
    boolean isVariable = source.keySet().iterator().next().startsWith("REPLISTORE_");
    environment
        .getPropertySources()
        .addFirst(
            isVariable
                ? new SystemEnvironmentPropertySource("systemEnvironment", source)
                : new MapPropertySource("file", source));
    Settings settings = PropertyReader.read(environment);
    settings.requireExpanded(Options.all());
    return settings;
  }

  private static List<String> spellings(String name) {
    return List.of(
        name,
        name.replace('-', '_'),
        Pattern.compile("-(.)")
            .matcher(name)
            .replaceAll(part -> part.group(1).toUpperCase(Locale.ROOT)),
        name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"));
  }

  /** The password is taken as it is. */
  private static Stream<Option<?>> options(StoreKind mode) {
    return Options.ofBuilder(mode).filter(option -> !option.has(Option.Trait.SECRET));
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "CLIENT"})
  void everyOption_inEverySpelling_hasTheSameValue(StoreKind mode) {
    for (int name = 0; name < 4; name++) {
      for (int text = 0; text < 5; text++) {
        Map<String, Object> source = new HashMap<>();
        Map<String, Object> expected = new HashMap<>();
        for (Option<?> option : options(mode).toList()) {
          Forms forms = formsOf(option);
          source.put(
              spellings(option.property()).get(name),
              forms.valid().get(text % forms.valid().size()));
          expected.put(option.property(), forms.value());
        }
        READERS.forEach(reader ->
            assertThat(reader.apply(mode, source).values())
                .as("%s", source)
                .containsAllEntriesOf(expected));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"RAFT", "CLIENT"})
  void everyOption_invalid_hasTheSameError(StoreKind mode) {
    for (Option<?> option : options(mode).toList()) {
      for (String text : formsOf(option).invalid()) {
        assertThat(error(mode, Map.of(option.property(), text))).startsWith(option.property());
      }
    }
  }

  @Test
  void serviceLinks_areIgnored() {
    Map<String, Object> source =
        Map.of(
            "REPLISTORE_PEERS", "a=h:1",
            "REPLISTORE_PEERS_SERVICE_HOST", "192.0.2.1",
            "REPLISTORE_PEERS_PORT", "tcp://192.0.2.1:7400",
            "REPLISTORE_PEERS_PORT_7400_TCP_PORT", "7400",
            "REPLISTORE_BIND_PORT", "tcp://192.0.2.1:7400");

    READERS.forEach(reader ->
        assertThat(reader.apply(StoreKind.RAFT, source).texts())
            .containsEntry("replistore.peers", "a=h:1")
            .doesNotContainKey("replistore.bind-port"));
  }

  @Test
  void peers_asAMap_areAList() {
    Map<String, Object> source = Map.of("replistore.peers.a", "h:1", "replistore.peers.b", "'h:2'");

    READERS.forEach(reader ->
        assertThat(reader.apply(StoreKind.RAFT, source).texts().get("replistore.peers").split(","))
            .containsExactlyInAnyOrder("a=h:1", "b=h:2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"%s\"", "%s # volume", "\"%s\" ; volume", "“%s”", "'%s"})
  void directory_isReadAsMeant(String form) {
    assertThat(directory(form.formatted(DATA))).isEqualTo(DATA);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "zone | eu # west | has a comment",
        "zone | “eu” | curly or unmatched quote",
        "peers | a=h:1 ; the first | has a comment",
        "zone | ${ZONE} | unresolved placeholder",
        "zone | ~ | only a shell expands",
        "data-directory | /data/$(POD_NAME) | unresolved placeholder",
        "data-directory | ~/data | only a shell expands",
        "data-directory | C:dataorders | lacks the backslash after its drive",
        "data-directory | # none | has a comment"
      })
  void mistake_hasTheSameError(String name, String text, String reason) {
    assertThat(error(StoreKind.RAFT, Map.of("replistore." + name, text))).contains(reason);
  }

  private static String error(StoreKind mode, Map<String, Object> source) {
    return same(reader ->
        catchThrowableOfType(InvalidConfigException.class, () -> reader.apply(mode, source))
            .getMessage());
  }

  private static <T> T same(
      Function<BiFunction<StoreKind, Map<String, Object>, Settings>, T> outcome) {
    List<T> outcomes = READERS.stream().map(outcome).distinct().toList();
    assertThat(outcomes).hasSize(1);
    return outcomes.getFirst();
  }

  @Test
  void directory_thatHoldsAMemberUnderItsLiteralName_isKept(@TempDir Path folder)
      throws IOException {
    Path meant = Files.createDirectory(folder.resolve("data"));
    Path literal = Files.createDirectory(folder.resolve("data # volume"));
    Files.createFile(literal.resolve("IDENTITY"));
    assertThat(directory(literal.toString())).isEqualTo(literal);

    Files.move(literal.resolve("IDENTITY"), meant.resolve("IDENTITY"));
    assertThat(directory(literal.toString())).isEqualTo(meant);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$(POD_NAME)", "data;", "data ZONE=eu"})
  void directory_thatExistsUnderAnUnintendedName_isKept(String name, @TempDir Path folder)
      throws IOException {
    Path literal = Files.createDirectory(folder.resolve(name));

    assertThat(directory(literal.toString())).isEqualTo(literal);
  }

  @Test
  void directory_withANumberSignInItsName_isKept() {
    assertThat(directory("node #1")).isEqualTo(Path.of("node #1"));
  }

  private static Object directory(String text) {
    return same(
        reader -> reader.apply(StoreKind.RAFT, Map.of(DIRECTORY, text)).values().get(DIRECTORY));
  }

  /** Otherwise a rolling upgrade would have two leaders. */
  @Test
  void namesOfKeys_keepTheirQuotes() {
    assertThat(
            spring(
                    StoreKind.RAFT,
                    Map.of(
                        "replistore.elections", "\"a\"", "replistore.registration.service", "'b'"))
                .values())
        .containsEntry("replistore.elections", List.of("\"a\""))
        .containsEntry("replistore.registration.service", "'b'");
  }

  @Test
  void keyInPlaceOfItsPath_isDropped() {
    Map<String, Object> source =
        Map.of("replistore.tls.private-key", "-----BEGIN PRIVATE KEY-----\nsesame\n");

    READERS.forEach(reader ->
        assertThat(reader.apply(StoreKind.RAFT, source).find(ConnectionOptions.TLS.privateKey()))
            .contains(Path.of(KeyText.HIDDEN)));
  }
}
