package io.replistore.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Restricts accepted certificates by common name or host name. */
final class CertificateNames {
  /** Name types in a certificate (RFC 5280, GeneralName). */
  private static final int HOST = 2;

  private static final int IP_ADDRESS = 7;

  private static final String BYTE = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
  private static final Pattern ADDRESS =
      Pattern.compile(BYTE + "(\\." + BYTE + "){3}|\\[?[0-9a-f:.]*:[0-9a-f:.]*]?");

  private CertificateNames() {}

  /**
   * The restriction from the flags {@code prefix-cn} and {@code prefix-hostname}; empty if neither
   * is set.
   */
  static Optional<Predicate<X509Certificate>> of(Flags flags, String prefix) {
    List<String> common = flags.list(prefix + "-cn", "");
    List<String> hosts = flags.list(prefix + "-hostname", "");
    if (!common.isEmpty() && !hosts.isEmpty()) {
      throw new UsageException(
          "--" + prefix + "-cn and --" + prefix + "-hostname are mutually exclusive; set only one",
          prefix + "-cn",
          prefix + "-hostname");
    }
    if (!common.isEmpty()) {
      return Optional.of(shown -> common.stream().anyMatch(name -> hasCommonName(shown, name)));
    }
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(shown -> hosts.stream().anyMatch(host -> isFor(shown, host)));
  }

  private static boolean hasCommonName(X509Certificate shown, String name) {
    try {
      return new LdapName(shown.getSubjectX500Principal().getName())
          .getRdns().stream()
              .anyMatch(part -> part.getType().equals("CN") && part.getValue().equals(name));
    } catch (InvalidNameException e) {
      return false;
    }
  }

  private static boolean isFor(X509Certificate shown, String host) {
    try {
      Collection<List<?>> names = shown.getSubjectAlternativeNames();
      return names != null && names.stream().anyMatch(name -> isFor(name, host));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  /**
   * Parses an IP address for comparison, because IPv6 has several notations; empty if {@code text}
   * is not one.
   */
  private static Optional<InetAddress> address(String text) {
    if (!ADDRESS.matcher(text).matches()) {
      return Optional.empty(); // Avoids a DNS lookup.
    }
    try {
      return Optional.of(InetAddress.getByName(text));
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** {@code name} is a pair of type and value. */
  private static boolean isFor(List<?> name, String host) {
    String text = String.valueOf(name.get(1)).toLowerCase(Locale.ROOT);
    String wanted = host.toLowerCase(Locale.ROOT);
    if (name.get(0).equals(IP_ADDRESS)) {
      Optional<InetAddress> address = address(wanted);
      return address.isPresent() && address.equals(address(text));
    }
    // A wildcard matches only the first label.
    return name.get(0).equals(HOST)
        && (text.equals(wanted)
            || (text.startsWith("*.")
                && text.substring(1).equals(wanted.replaceFirst("^[^.]+", ""))));
  }
}
