package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;

/** Creates the secret that certificate.yaml requests, with a self-signed certificate. */
final class Certificates {
  private static final String PASSWORD = "changeit";
  private static final Base64.Encoder LINES =
      Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII));

  private Certificates() {}

  /** Writes tls.crt, tls.key and ca.crt into an existing directory. */
  static void write(Path directory)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = directory.resolve("store.p12");
    create(file);
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    byte[] certificate = store.getCertificate("pod").getEncoded();
    byte[] key = store.getKey("pod", PASSWORD.toCharArray()).getEncoded();
    Files.writeString(directory.resolve("tls.crt"), pem("CERTIFICATE", certificate));
    Files.writeString(directory.resolve("ca.crt"), pem("CERTIFICATE", certificate));
    Files.writeString(directory.resolve("tls.key"), pem("PRIVATE KEY", key));
    Files.delete(file);
  }

  private static void create(Path file) throws IOException, InterruptedException {
    Manifest requested = Manifest.read("certificate.yaml", "Certificate");
    Object name = requested.list("spec", "dnsNames").get(0).yaml();
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-genkeypair",
            "-alias",
            "pod",
            "-keyalg",
            "EC",
            "-dname",
            "CN=orders-store",
            "-ext",
            "san=dns:" + name,
            "-ext",
            "eku=serverAuth,clientAuth",
            "-keystore",
            file.toString(),
            "-storepass",
            PASSWORD);
    Process keytool = new ProcessBuilder(command).inheritIO().start();
    assertThat(keytool.waitFor()).as("exit status of keytool").isZero();
  }

  private static String pem(String type, byte[] bytes) {
    return "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
        .formatted(type, LINES.encodeToString(bytes));
  }
}
