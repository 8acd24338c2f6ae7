package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * PEM files for mutual TLS on loopback, which all servers and clients share.
 *
 * @param identity a certificate and its private key
 * @param ca the certificate of its issuer
 */
record Certificates(Path identity, Path ca) {
  private static final String PASSWORD = "benchmark";

  static Certificates generate(Path directory) throws Exception {
    Path file = directory.resolve("keys.p12");
    keytool(file, "-alias ca -dname CN=ca -ext bc:c");
    keytool(file, "-alias own -dname CN=bench -signer ca -ext san=ip:127.0.0.1,dns:localhost");
    KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    String identity =
        pem("CERTIFICATE", keys.getCertificate("own").getEncoded())
            + pem("PRIVATE KEY", keys.getKey("own", PASSWORD.toCharArray()).getEncoded());
    String ca = pem("CERTIFICATE", keys.getCertificate("ca").getEncoded());
    return new Certificates(
        Files.writeString(directory.resolve("identity.pem"), identity),
        Files.writeString(directory.resolve("ca.pem"), ca));
  }

  private static void keytool(Path file, String options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-keystore", file.toString(), "-storepass", PASSWORD));
    command.addAll(List.of(options.split(" ", -1)));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException("keytool failed: " + output);
    }
  }

  private static String pem(String type, byte[] encoded) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(encoded), type);
  }
}
