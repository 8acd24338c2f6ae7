package io.replistore.server;

import io.replistore.core.internal.common.util.HostPort;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * URLs in etcd's format: a scheme, a host and a port. {@link URI} returns no host or port for names
 * with an underscore, which containers often have.
 */
final class Urls {
  private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[^]]+]):\\d{1,5}");
  private static final int PORT_MAX = 65_535;
  private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+:");

  private Urls() {}

  static List<URI> of(Flags flags, String name, String otherwise) {
    return flags.list(name, otherwise).stream().map(text -> parse(name, text)).toList();
  }

  static URI parse(String flag, String text) {
    if (text.matches("(?i)unixs?:.*")) {
      throw Flags.invalid(flag, text, "http:// or https:// URLs (Unix sockets are not supported)");
    }
    try {
      URI url = new URI(SCHEME.matcher(text).replaceFirst(Urls::inLowerCase));
      boolean isPlain = url.getRawPath() == null || url.getRawPath().matches("/?");
      if (List.of("http", "https").contains(String.valueOf(url.getScheme()))
          && url.getRawAuthority() != null
          && ADDRESS.matcher(url.getRawAuthority()).matches()
          && port(url) <= PORT_MAX
          && isPlain) {
        return url;
      }
    } catch (URISyntaxException e) {
      // Rejected below.
    }
    throw Flags.invalid(
        flag, text, "URLs such as http://127.0.0.1:2379, with ports up to " + PORT_MAX);
  }

  private static String inLowerCase(MatchResult scheme) {
    return scheme.group().toLowerCase(Locale.ROOT);
  }

  /** Host and port. */
  static String address(URI url) {
    return url.getRawAuthority();
  }

  /** The host; an IPv6 address is in brackets. */
  static String host(URI url) {
    return HostPort.hostOf(address(url));
  }

  static int port(URI url) {
    return HostPort.of(address(url)).port();
  }

  /** False for a host that cannot be resolved. */
  static boolean isLoopback(URI url) {
    try {
      return InetAddress.getByName(host(url)).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  static boolean isEncrypted(URI url) {
    return url.getScheme().equals("https");
  }
}
