package io.replistore.server;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * A self-signed certificate for {@code --auto-tls} and {@code --peer-auto-tls}. The key is not kept
 * on disk, so each start generates a new one.
 */
final class SelfSignedCertificate {
  private static final String ALIAS = "own";

  /** Protects a file that only the owner can read, and that is deleted immediately. */
  private static final String PASSWORD = "replistore";

  private SelfSignedCertificate() {}

  /** For client connections; no client certificate is trusted. */
  static SSLContext forClients(Collection<URI> urls, long years) {
    try {
      KeyStore keys = make(urls, years);
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      trusted.setCertificateEntry(ALIAS, keys.getCertificate(ALIAS));
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      return context(keys, trust.getTrustManagers());
    } catch (IOException | GeneralSecurityException e) {
      throw failed(e);
    }
  }

  /** For peer connections, which accept any certificate. */
  static SSLContext forMembers(Collection<URI> urls, long years) {
    try {
      return context(make(urls, years), new TrustManager[] {new InsecureTrustManager()});
    } catch (IOException | GeneralSecurityException e) {
      throw failed(e);
    }
  }

  private static UsageException failed(Exception cause) {
    return new UsageException(
        "cannot generate a self-signed certificate; configure certificate files instead: "
            + cause.getMessage());
  }

  private static SSLContext context(KeyStore keys, TrustManager[] trust)
      throws GeneralSecurityException {
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trust, null);
    return context;
  }

  private static KeyStore make(Collection<URI> urls, long years)
      throws IOException, GeneralSecurityException {
    Path directory = Files.createTempDirectory("replistore-tls");
    Path file = directory.resolve("own.p12");
    try {
      keytool(file, names(urls), years);
      KeyStore keys = KeyStore.getInstance("PKCS12");
      try (InputStream in = Files.newInputStream(file)) {
        keys.load(in, PASSWORD.toCharArray());
      }
      return keys;
    } finally {
      Files.deleteIfExists(file);
      Files.deleteIfExists(directory);
    }
  }

  private static String names(Collection<URI> urls) {
    return urls.stream()
        .map(url -> Urls.host(url).replaceAll("^\\[|]$", ""))
        .distinct()
        .map(host -> (host.matches("[0-9.]+|.*:.*") ? "ip:" : "dns:") + host)
        .collect(Collectors.joining(","));
  }

  /** Every JVM ships keytool, but none has a public API for generating certificates. */
  private static void keytool(Path file, String names, long years) throws IOException {
    String options =
        "-genkeypair -keyalg EC -groupname secp256r1 -dname O=etcd -storetype PKCS12"
            + " -alias %s -storepass %s -validity %d -ext san=%s"
                .formatted(ALIAS, PASSWORD, 365 * years, names);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home", ""), "bin", "keytool").toString());
    command.addAll(List.of(options.split(" ")));
    command.addAll(List.of("-keystore", file.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String reported = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (!Files.exists(file)) {
      throw new IOException(reported.trim());
    }
  }
}
