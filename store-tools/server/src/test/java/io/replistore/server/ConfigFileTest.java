package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.CpuTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
  @TempDir Path directory;

  private ConfigFile read(String text) throws IOException {
    return ConfigFile.read(Files.writeString(directory.resolve("etcd.yml"), text).toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name: >-\n  a\ncors: |\n  x,y\n",
        "name:\n  a\ncors: [x,\n  y]",
        "  name: a\n  cors: x,y",
        "%YAML 1.1\n---\nname: !!str a\ncors:\n- x\n- y\n...\n",
        "x-name: &n a\nx-rest: &r {name: b, cors: [x, y]}\n<<: *r\nname: *n",
        "&self {<<: *self, name: a, cors: 'x,y'}",
        "{\"name\":\"a\",\"cors\":[\"x\",\"y\"]}",
        "{\n\t\"name\": \"\\u0061\",\n\t\"cors\": [\n\t\t\"x\",\n\t\t\"y\"\n\t]\n}\n",
        "---\nname: a\ncors: x,y\n---\n",
        "\uFEFFname: a\rcors: x,y\r"
      })
  void read_formsOfYamlAndJson_meanTheSame(String text) throws IOException {
    assertThat(read(text).values()).isEqualTo(Map.of("name", "a", "cors", "x,y"));
  }

  @Test
  void read_utf16_isRejected() throws IOException {
    Path file = Files.writeString(directory.resolve("etcd.yml"), "name: é", UTF_16);

    assertThatThrownBy(() -> ConfigFile.read(file.toString()))
        .hasMessageContaining("is not in UTF-8");
  }

  @Test
  void read_sectionsThatShareSettings_ownOnesOverride() throws IOException {
    ConfigFile file =
        read(
            """
            client-transport-security: &tls
              cert-file: client.pem
              key-file: k.pem
            peer-transport-security:
              <<: [*tls, {key-file: later.pem}]
              cert-file: peer.pem
            socket-options:
              reuse-port: true
            corrupt-check-time: 60000000000
            """);

    assertThat(file.values())
        .containsOnly(
            entry("cert-file", "client.pem"),
            entry("key-file", "k.pem"),
            entry("peer-cert-file", "peer.pem"),
            entry("peer-key-file", "k.pem"),
            entry("socket-reuse-port", "true"),
            entry("corrupt-check-time", "60000000000ns"));
    assertThat(file.placeOf("peer-key-file").orElseThrow()).endsWith("line 3");
  }

  @Test
  void read_valuesThatYamlWouldConvert_keepTheirText() throws IOException {
    Map<String, String> values =
        Map.of(
            "Name: 010", "010",
            "name: no", "no",
            "name: nULL", "",
            "name: \"C:\\temp\\new\" # \\", "C:\\temp\\new",
            "name: \"C:\\data\\\\x\"", "C:\\data\\x",
            "name:\n- a\n  - b", "a,b",
            "---\n---\nname: a\n---\n", "a");
    for (var value : values.entrySet()) {
      assertThat(read(value.getKey()).values()).containsOnly(entry("name", value.getValue()));
    }
    assertThat(read("name: a\n--- # second\ncors: b").values())
        .containsOnly(entry("name", "a"), entry("cors", "b"));
  }

  @Test
  void read_invalid_namesTheLineAndTheCause() {
    Map.of(
            "name: *missing",
            "undefined alias",
            "name: !!java.io.File a",
            "tag",
            "name: !env NAME",
            "tag !env",
            "name: [[a]]",
            "single value",
            "name: &loop [*loop]",
            "single value",
            "name: a\u0001",
            "U+0001",
            "name: it's: b",
            "invalid YAML",
            "name=a\ncors: b",
            "name: value",
            "name: 'a\ncors: b",
            "unclosed",
            "peer-transport-securty: &tls\n  cert-file: c",
            "not a section")
        .forEach((text, cause) ->
            assertThatThrownBy(() -> read("debug: true\n" + text))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll("etcd.yml, line 2: ", cause));
  }

  @Test
  void read_beyondALimit_isRejected() {
    Map.of(
            "x-a: &a [a]\nx-b: [" + "*a,".repeat(51) + "]",
            "aliases",
            "x-a: &a " + "a".repeat(9999) + "\ncors: [" + "*a,".repeat(200) + "]",
            "1 MiB",
            "name: " + "[".repeat(999),
            "Depth",
            "#".repeat(YamlFile.BYTES_MAX + 1),
            "1 MiB")
        .forEach((text, cause) ->
            assertThatThrownBy(() -> read(text))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining(cause));
  }

  @Test
  void read_aliasesThatAreTooLargeOnlyTogether_areRejected() {
    String anchor = "x-a: &a " + "a".repeat(9999) + "\n";
    for (String line : new String[] {"s%d: [*a, *a]\n", "s%d: *a\n", "x-%d: 1\n<<: {*a : 1}\n"}) {
      assertThatThrownBy(() -> read(anchor + numbered(line, 200)))
          .isInstanceOf(UsageException.class)
          .hasMessageContainingAll("etcd.yml, line ", "1 MiB", "aliases");
    }
  }

  @Test
  void read_treeThatWouldFillTheHeap_isRejected() {
    assertThatThrownBy(() -> read("x-a: [" + "a,".repeat(YamlFile.NODES_MAX) + "]"))
        .hasMessageContainingAll("etcd.yml, line 1", "50000 names and values");
    assertThatThrownBy(() ->
            read("%TAG !t! " + "t".repeat(9999) + "\n---\nx-a: [" + "!t!a a,".repeat(200) + "]"))
        .hasMessageContainingAll("etcd.yml, line 3", "tags", "1 MiB");
  }

  @Test
  void read_manyMergesOverManySettings_takesLinearTime() throws Throwable {
    String text = numbered("x-%d: 1\n", 12_000) + "<<:\n" + "- name: a\n".repeat(8_000);

    Duration cost =
        CpuTime.of(() -> assertThat(read(text).values()).containsOnly(entry("name", "a")));

    assertThat(cost).isLessThan(Duration.ofSeconds(10));
  }

  private static String numbered(String line, int count) {
    return IntStream.range(0, count).mapToObj(line::formatted).collect(Collectors.joining());
  }
}
