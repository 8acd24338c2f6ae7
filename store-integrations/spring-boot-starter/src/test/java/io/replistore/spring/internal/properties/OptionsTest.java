package io.replistore.spring.internal.properties;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.maintenance.AutoCompaction;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.ConfigurationReference;
import io.replistore.core.InMemoryOptions;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Format;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.internal.store.MemberFactory;
import io.replistore.spring.internal.store.TlsBundles;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The builders, the IDE metadata and the reference agree with the declarations. */
class OptionsTest {
  /** The methods that take code or several values, and so have no property of their own. */
  private static final Set<String> COMPOSITE = Set.of("ticker", "settings", "limits", "tls");

  private static final Map<String, String> REQUIRED =
      Map.of(
          "replistore.cluster", "orders",
          "replistore.member", "a",
          "replistore.address", "127.0.0.1:7400",
          "replistore.data-directory", "data");

  @ParameterizedTest
  @EnumSource
  void eachBuilderMethod_isDeclared(StoreKind mode) {
    Class<?> builder =
        switch (mode) {
          case RAFT -> RaftStoreConfig.Builder.class;
          case CLIENT -> RemoteStoreConfig.Builder.class;
          case MEMORY -> InMemoryOptions.class;
        };
    List<String> methods =
        Stream.of(builder.getMethods())
            .filter(method -> method.getReturnType() == builder)
            .map(method -> method.getName().equals("name") ? "self" : method.getName())
            .filter(name -> !COMPOSITE.contains(name))
            .toList();

    assertThat(
            Options.ofBuilder(mode)
                .filter(option -> option != Options.QUOTA && !option.property().contains(".tls."))
                .filter(option -> option != ConnectionOptions.CLUSTER || mode == StoreKind.RAFT)
                .map(Option::method))
        .hasSameElementsAs(methods);
  }

  static Stream<Option<?>> scalars() {
    return Options.scalars(StoreKind.RAFT).filter(option -> option != Options.QUOTA);
  }

  @ParameterizedTest
  @MethodSource("scalars")
  void scalar_reachesItsGetter_fromItsSetterAndFromBothReaders(Option<?> option) throws Exception {
    String text = otherThanTheDefault(option);
    Object value = option.format().parse(option.property(), text);
    Method getter = RaftStoreConfig.class.getMethod(option.method());
    Method setter =
        Stream.of(RaftStoreConfig.Builder.class.getMethods())
            .filter(method -> method.getName().equals(option.method()))
            .findFirst()
            .orElseThrow();
    RaftStoreConfig.Builder builder = RaftStoreConfig.builder().settings(REQUIRED);
    assertThat(getter.invoke(builder.build())).isNotEqualTo(value);
    setter.invoke(builder, setter.getParameterCount() == 0 ? new Object[0] : new Object[] {value});
    MockEnvironment environment = new MockEnvironment().withProperty(option.property(), text);
    REQUIRED.forEach(environment::setProperty);

    for (RaftStoreConfig config :
        List.of(
            builder.build(),
            RaftStoreConfig.builder().settings(REQUIRED, Map.of(option.property(), text)).build(),
            new MemberFactory(PropertyReader.read(environment), "shop", new TlsBundles(() -> null))
                .configure(Stream.empty()))) {
      assertThat(getter.invoke(config))
          .asString()
          .matches("(Optional\\w*\\[)?" + Pattern.quote(value.toString()) + "]?");
    }
  }

  private static String otherThanTheDefault(Option<?> option) {
    if (option.format() == Format.FLAG) {
      return Boolean.toString(option.byDefault().equals(Optional.of(false)));
    }
    if (option.format() == Format.TEXT) {
      return "b:7c0e51d29a4b8f63:12";
    }
    if (option.format() == Format.SIZE) {
      return "129MB";
    }
    return Number.class.isAssignableFrom(option.format().type()) ? "3" : "3s";
  }

  @ParameterizedTest
  @MethodSource("scalars")
  void scalar_hasItsDefaultInTheReference(Option<?> option) throws IOException {
    String row =
        Files.readAllLines(ConfigurationReference.ROOT.resolve("docs/reference/configuration.md"))
            .stream()
            .filter(line -> line.startsWith("| `" + option.method() + "("))
            .findFirst()
            .orElseThrow();
    String cell = row.split("\\|")[2].strip();
    String text =
        cell.replace(",", "")
            .replace(" min", "m")
            .replace(" days", "d")
            .replace("/s", "")
            .replace(" ", "");

    switch (option.byDefault().orElse(null)) {
      case null -> assertThat(cell).doesNotMatch("[\\d,.]+( \\w+)?");
      case String empty when empty.isEmpty() -> assertThat(cell).isEqualTo("none");
      case AutoCompaction rule ->
          assertThat(List.of(cell, rule))
              .containsExactly("`nearQuota()`", AutoCompaction.nearQuota());
      case Object value -> assertThat(option.format().parse("", text)).isEqualTo(value);
    }
  }

  @Test
  void metadata_describesEachOption_withADefaultThatItsFormatReads() {
    String once = IdeMetadata.addTo("{\n  \"properties\": [\n    {\"name\": \"other\"}\n  ]\n}");
    Map<String, JsonNode> entries = entries(once);

    assertThat(IdeMetadata.addTo(once)).isEqualTo(once);
    assertThat(entries.get("replistore.quota").get("type").asString()).endsWith(".DataSize");
    assertThat(entries.get("replistore.election-timeout").get("defaultValue").asString())
        .isEqualTo("400ms");
    ofStarter()
        .forEach(option -> {
          JsonNode entry = entries.get(option.property());
          assertThat(entry.get("description").asString()).endsWith(".").isEqualTo(option.meaning());
          if (entry.has("defaultValue")) {
            assertThat(option.format().parse("", entry.get("defaultValue").asString()))
                .isEqualTo(option.byDefault().orElseThrow());
          }
        });
  }

  @Test
  void metadata_isPackaged() throws IOException {
    String json =
        Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json"));

    assertThat(entries(json).keySet())
        .containsAll(ofStarter().map(Option::property).toList())
        .contains("management.endpoint.replistore.access");
  }

  private static Stream<Option<?>> ofStarter() {
    return Options.all().filter(option -> !option.has(Option.Trait.WITHOUT_SPRING));
  }

  private static Map<String, JsonNode> entries(String json) {
    return new JsonMapper()
        .readTree(json)
        .get("properties")
        .valueStream()
        .collect(Collectors.toMap(entry -> entry.get("name").asString(), entry -> entry));
  }
}
