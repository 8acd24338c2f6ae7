package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.ConfigurationReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Each of etcd's settings is obeyed, warned about, or rejected. */
class EtcdFlagsTest {
  static final Path CERTIFICATES =
      ConfigurationReference.ROOT.resolve("store-raft/src/test/resources/tls");

  private static final Map<String, String> FILES =
      Map.of(
          "CERT", "member.pem",
          "KEY", "member.key.pem",
          "OTHER_CERT", "renewed.pem",
          "OTHER_KEY", "renewed.key.pem",
          "CA", "ca.pem",
          "CRL", "renewed.crl.pem");
  private static final String CLIENT_TLS =
      "listen-client-urls=https://localhost:1 cert-file=CERT key-file=KEY";
  private static final String PEER_TLS =
      "initial-advertise-peer-urls=https://localhost:2380 peer-cert-file=CERT peer-key-file=KEY peer-trusted-ca-file=CA";

  @TempDir static Path directory;

  @ParameterizedTest
  @CsvFileSource(resources = "/etcd-flags.txt", delimiter = '|')
  void flag_isObeyedWarnedAboutOrRejected(String row, String outcome) throws IOException {
    List<String> words =
        List.of(row.replace("CLIENT_TLS", CLIENT_TLS).replace("PEER_TLS", PEER_TLS).split(" "));
    String flag = "--" + words.get(0).split("=")[0];
    switch (outcome) {
      case "REJECTED" ->
          assertThatThrownBy(() -> configuration(flags(words)))
              .isInstanceOf(UsageException.class)
              .hasMessageContaining(flag)
              .hasMessageNotContaining("unknown flag");
      case "WARNED" -> assertThat(warnings(flags(words))).anyMatch(text -> text.contains(flag));
      default -> {
        Flags flags = flags(words);
        assertThat(configuration(flags)).contains(outcome);
        assertThat(flags.warnings()).noneMatch(text -> text.startsWith(flag + " has no effect"));
        assertThat(configurationOrError(words.subList(1, words.size()))).doesNotContain(outcome);
      }
    }
  }

  @Test
  void flagsThatRequestWhatHappensAnyway_areNotWarnedAbout() throws IOException {
    List<String> words = List.of("enable-grpc-gateway", "log-outputs=stderr", "wal-dir=");

    assertThat(warnings(flags(words))).isEmpty();
  }

  @Test
  void misspeltVariable_isWarnedAboutWithoutItsValue() {
    Flags flags = Flags.of(List.of(), Map.of("ETCD_PASSWORT", "secret", "ETCD_NAME", "a"));

    assertThat(warnings(flags))
        .containsExactly("environment variable ETCD_PASSWORT matches no flag, and has no effect");
  }

  @Test
  void flagBesideAConfigurationFile_isWarnedAbout() throws IOException {
    assertThat(warnings(flags(List.of("config-file=FILE", "client-cert-auth"))))
        .anyMatch(text -> text.startsWith("--client-cert-auth") && text.contains("--config-file"));
  }

  @Test
  void peerUrlsInAnotherOrder_theFirstOfTheInitialClusterIsUsed() throws IOException {
    List<String> words =
        List.of(
            "initial-advertise-peer-urls=http://a:1,http://b:1",
            "initial-cluster=default=http://b:1,default=http://a:1");

    assertThat(configuration(flags(words))).contains("selfAddress=b:1");
  }

  /** Earlier words take precedence, and values are separate arguments, as in service files. */
  private static Flags flags(List<String> words) throws IOException {
    List<String> arguments = new ArrayList<>();
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (parts.length == 1 || parts[1].equals("false")) {
        arguments.add(0, "--" + word);
      } else {
        arguments.addAll(0, List.of("--" + parts[0], value(parts[1])));
      }
    }
    return Flags.of(arguments, Map.of());
  }

  private static String value(String text) throws IOException {
    if (text.equals("FILE")) {
      return Files.writeString(directory.resolve("etcd.yml"), "max-txn-ops: 77").toString();
    }
    return FILES.containsKey(text) ? CERTIFICATES.resolve(FILES.get(text)).toString() : text;
  }

  private static List<String> warnings(Flags flags) {
    assertThat(configuration(flags)).isNotEmpty();
    return flags.warnings();
  }

  private static String configurationOrError(List<String> words) throws IOException {
    try {
      return configuration(flags(words));
    } catch (UsageException | InvalidConfigException e) {
      return "rejected";
    }
  }

  /** Reads the flags as a start does, without opening anything. */
  private static String configuration(Flags flags) {
    LogLevel.set(flags);
    KnownFlags.warnOfIgnored(flags);
    return List.of(
            new MemberOptions(flags).builder().build(),
            new GatewayOptions(flags).config(),
            TlsVersions.unwanted(flags),
            CipherSuites.unwanted(flags))
        .toString();
  }
}
