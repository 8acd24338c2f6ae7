package io.replistore.server;

import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The supported TLS versions: 1.2 and 1.3, unless a flag allows only one. */
final class TlsVersions {
  private static final String DISABLED = "jdk.tls.disabledAlgorithms";
  private static final String OLDER = "TLS1.2";
  private static final String NEWER = "TLS1.3";

  private TlsVersions() {}

  /**
   * Disables the excluded version and cipher suites for this process. Call it before any use of
   * TLS.
   */
  static void restrict(Flags flags) {
    List<String> disabled = new ArrayList<>(CipherSuites.unwanted(flags));
    Optional<String> version = unwanted(flags);
    if (flags.has("cipher-suites") && version.equals(Optional.of("TLSv1.2"))) {
      throw new UsageException(
          "--cipher-suites cannot be set when only TLS1.3 is enabled", "cipher-suites");
    }
    version.ifPresent(disabled::add);
    disabled.add(0, Security.getProperty(DISABLED));
    Security.setProperty(DISABLED, String.join(", ", disabled));
  }

  /** The excluded version, by its JSSE name. */
  static Optional<String> unwanted(Flags flags) {
    String least = version(flags, "tls-min-version", OLDER);
    String most = version(flags, "tls-max-version", NEWER);
    if (least.equals(NEWER) && most.equals(OLDER)) {
      throw new UsageException(
          "--tls-min-version is above --tls-max-version", "tls-min-version", "tls-max-version");
    }
    if (least.equals(NEWER)) {
      return Optional.of("TLSv1.2");
    }
    return most.equals(OLDER) ? Optional.of("TLSv1.3") : Optional.empty();
  }

  private static String version(Flags flags, String name, String normal) {
    String version = flags.text(name, normal).toUpperCase(Locale.ROOT);
    if (!List.of(OLDER, NEWER).contains(version)) {
      throw Flags.invalid(name, version, OLDER + " or " + NEWER);
    }
    return version;
  }
}
