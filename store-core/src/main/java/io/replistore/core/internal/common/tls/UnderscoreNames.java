package io.replistore.core.internal.common.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies host names with an underscore, as Docker Compose creates them. The JDK rejects such a
 * name without comparing it with the certificate.
 */
final class UnderscoreNames {
  /** The type of a subject alternative name that is a DNS name. */
  private static final Integer DNS_NAME = 2;

  private UnderscoreNames() {}

  /** Whether {@code failure} is the JDK's rejection of the syntax of {@code host}. */
  static boolean isCause(@Nullable String host, CertificateException failure) {
    return host != null
        && host.contains("_")
        && failure.getCause() instanceof IllegalArgumentException;
  }

  /** Throws unless a DNS name in {@code certificate} matches {@code host}. */
  static void requireMatch(String host, X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    if (names == null
        || names.stream()
            .filter(name -> DNS_NAME.equals(name.get(0)))
            .noneMatch(name -> matches(host, String.valueOf(name.get(1))))) {
      throw new CertificateException("the certificate has no DNS name that matches " + host);
    }
  }

  /** A wildcard stands for the whole first label. */
  private static boolean matches(String host, String pattern) {
    String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    int dot = name.indexOf('.');
    return pattern.equalsIgnoreCase(name)
        || (dot > 0 && pattern.equalsIgnoreCase("*" + name.substring(dot)));
  }
}
