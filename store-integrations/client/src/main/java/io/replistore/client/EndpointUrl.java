package io.replistore.client;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.client.internal.transport.Target;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed endpoint.
 *
 * @param scheme {@code http}, {@code https}, or empty
 */
record EndpointUrl(String text, String scheme, Target target) {
  private static final int DEFAULT_PORT = 2379;
  private static final Pattern FORM =
      Pattern.compile(
          "(?:(?<scheme>https?)://)?(?:\\[(?<ipv6>[0-9A-Fa-f:.]+)]|(?<host>[\\w.-]+))(?::(?<port>\\d{1,5}))?/?",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|(0:){7}1", Pattern.CASE_INSENSITIVE);

  static EndpointUrl parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    boolean matches = parts.matches();
    int port =
        matches && parts.group("port") != null
            ? Integer.parseInt(parts.group("port"))
            : DEFAULT_PORT;
    if (!matches || port < 1 || port > 65_535) {
      // The text may be a URL with a password.
      throw new InvalidConfigException(
          "endpoints",
          text.replaceFirst("[^/]*@", "...@"),
          "must each be host:port, http://host:port or https://host:port");
    }
    return new EndpointUrl(
        text,
        Objects.requireNonNullElse(parts.group("scheme"), "").toLowerCase(Locale.ROOT),
        new Target(Objects.requireNonNullElse(parts.group("ipv6"), parts.group("host")), port));
  }

  /** Decided without DNS, whose response could change. */
  boolean isLoopback() {
    return LOOPBACK.matcher(target.host()).matches();
  }
}
