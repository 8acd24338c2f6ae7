package io.replistore.raft.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPrivateKey;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificate files: which are accepted, and how they are reloaded. */
class WatchedFilesTest {
  @TempDir Path directory;

  private final char[] password = "secret".toCharArray();

  private Path put(String source, String name) throws IOException {
    Path file = directory.resolve(name);
    // As rotation tools do: write another file, and rename it.
    Path fresh = Files.copy(TestCertificates.file(source), directory.resolve("fresh"));
    return Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
  }

  private TlsConfig config() {
    return TlsConfig.pemFiles(
        directory.resolve("cert.pem"), directory.resolve("key.pem"), directory.resolve("ca.pem"));
  }

  private void putAll(String member) throws IOException {
    put(member + ".pem", "cert.pem");
    put(member + ".key.pem", "key.pem");
    put("ca.pem", "ca.pem");
  }

  @ParameterizedTest
  @ValueSource(strings = {"member", "rsa"})
  void get_unchanged_isReadOnce(String member) throws IOException {
    putAll(member);
    TlsConfig config = config();

    SSLContext context = config.sslContext();
    assertThat(config.sslContext()).isSameAs(context);
  }

  /** As after a renewal by another user, who fixes the permissions afterwards. */
  @Test
  void get_changedAndNotReadableAtFirst_isReadWhenItIs() throws IOException {
    putAll("member");
    TlsConfig config = config();
    SSLContext before = config.sslContext();
    Path key = put("renewed.key.pem", "key.pem");
    put("renewed.pem", "cert.pem");
    byte[] content = Files.readAllBytes(key);
    FileTime time = Files.getLastModifiedTime(key);
    Files.write(key, new byte[content.length]);
    Files.setLastModifiedTime(key, time);
    assertThat(config.sslContext()).isSameAs(before);

    Files.write(key, content);
    Files.setLastModifiedTime(key, time);
    assertThat(config.sslContext()).isNotSameAs(before);
  }

  @Test
  void get_changed_isReadAgain() throws IOException {
    putAll("member");
    TlsConfig config = config();
    SSLContext before = config.sslContext();
    putAll("renewed");

    assertThat(config.sslContext()).isNotSameAs(before);
  }

  @Test
  void get_keyOfAnotherCertificate_keepsThePreviousPairUntilBothMatch() throws IOException {
    putAll("member");
    TlsConfig config = config();
    SSLContext before = config.sslContext();
    put("renewed.pem", "cert.pem");
    assertThat(config.sslContext()).isSameAs(before);
    put("renewed.key.pem", "key.pem");

    assertThat(config.sslContext()).isNotSameAs(before);
  }

  @Test
  void get_fileIsTemporarilyMissing_keepsThePreviousPair() throws IOException {
    putAll("member");
    TlsConfig config = config();
    SSLContext before = config.sslContext();
    Files.delete(directory.resolve("ca.pem"));

    assertThat(config.sslContext()).isSameAs(before);
  }

  @Test
  void get_neverUsable_reportsWhy() throws IOException {
    assertUnusable("No such file", "cert.pem");
    putAll("member");
    put("renewed.key.pem", "key.pem");
    assertUnusable("does not match the certificate", "cert.pem", "key.pem", "ca.pem");
    put("ca.pem", "key.pem");
    assertUnusable("no unencrypted private key", "key.pem");
    putAll("member");
    Files.writeString(directory.resolve("ca.pem"), "");
    assertUnusable("no certificate", "ca.pem");
  }

  @Test
  void key_inALegacyFormat_isTheSame() throws Exception {
    assertThat(PemFiles.keyIn(TestCertificates.file("rsa.pkcs1.pem")))
        .isEqualTo(PemFiles.keyIn(TestCertificates.file("rsa.key.pem")));
    assertThat(numberIn("member.sec1.pem")).isEqualTo(numberIn("member.key.pem"));
  }

  private static BigInteger numberIn(String file) throws Exception {
    return ((ECPrivateKey) PemFiles.keyIn(TestCertificates.file(file))).getS();
  }

  private void assertUnusable(String reason, String... atFault) {
    List<Path> files = Stream.of(atFault).map(directory::resolve).toList();
    String value = (files.size() == 1 ? files.get(0) : files).toString();
    assertThatThrownBy(() -> config().sslContext())
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("tls"))
        .hasFieldOrPropertyWithValue("value", value)
        .hasMessageContaining(reason);
  }

  @Test
  void get_keyStores_areReadAndThePasswordIsWiped() throws Exception {
    Path keys = directory.resolve("keys.p12");
    Path trusted = directory.resolve("trusted.p12");
    putAll("member");
    store(keys, true);
    store(trusted, false);
    char[] given = password.clone();

    assertThat(TlsConfig.keyStores(keys, trusted, () -> given).sslContext()).isNotNull();
    assertThat(given).containsOnly('\0');
    assertThatThrownBy(
            () -> TlsConfig.keyStores(keys, trusted, () -> "wrong".toCharArray()).sslContext())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageNotContaining("wrong");
    assertThatThrownBy(() -> TlsConfig.keyStores(trusted, trusted, password::clone).sslContext())
        .hasMessageContaining("one private key, found 0");
  }

  private void store(Path file, boolean withKey) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    Certificate certificate;
    String name = withKey ? "member.pem" : "ca.pem";
    try (var in = Files.newInputStream(TestCertificates.file(name))) {
      certificate = CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
    if (withKey) {
      store.setKeyEntry(
          "k",
          PemFiles.keyIn(TestCertificates.file("member.key.pem")),
          password,
          new Certificate[] {certificate});
    } else {
      store.setCertificateEntry("ca", certificate);
    }
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }
  }
}
