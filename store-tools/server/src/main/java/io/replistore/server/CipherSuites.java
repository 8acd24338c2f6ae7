package io.replistore.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The TLS 1.2 cipher suites that the server supports. As in etcd, those of TLS 1.3 are not
 * configurable.
 */
final class CipherSuites {
  private static final String FLAG = "cipher-suites";

  /** Suites with forward secrecy and authenticated encryption. No port supports others. */
  private static final List<String> SPOKEN =
      List.of(
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  /** Other suites that etcd accepts. */
  private static final Set<String> KNOWN =
      Set.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
          "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
          "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
          "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
          "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
          "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
          "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
          "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
          "TLS_RSA_WITH_AES_128_CBC_SHA",
          "TLS_RSA_WITH_AES_128_CBC_SHA256",
          "TLS_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_RSA_WITH_AES_256_CBC_SHA",
          "TLS_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_RSA_WITH_RC4_128_SHA");

  private CipherSuites() {}

  /** The supported suites that the flag excludes. */
  static List<String> unwanted(Flags flags) {
    List<String> wanted =
        flags.list(FLAG, "").stream()
            .map(name -> name.toUpperCase(Locale.ROOT))
            .map(name -> name.replaceFirst("_POLY1305$", "_POLY1305_SHA256")) // an older name
            .toList();
    if (wanted.isEmpty()) {
      return List.of();
    }
    for (String name : wanted) {
      if (!SPOKEN.contains(name) && !KNOWN.contains(name)) {
        throw new UsageException(
            "--" + FLAG + ": unexpected TLS cipher suite \"" + name + "\"", FLAG);
      }
    }
    List<String> unwanted = new ArrayList<>(SPOKEN);
    if (!unwanted.removeAll(wanted)) {
      throw new UsageException(
          "--" + FLAG + " must include one of " + String.join(", ", SPOKEN), FLAG);
    }
    return List.copyOf(unwanted);
  }
}
