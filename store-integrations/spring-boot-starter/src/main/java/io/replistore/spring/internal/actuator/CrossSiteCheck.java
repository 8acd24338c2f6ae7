package io.replistore.spring.internal.actuator;

import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the writes that a page of another site can send with an operator's login. JSON and
 * DELETE need a preflight, so the application's CORS rules decide on those. Scripts send neither
 * {@code Origin} nor {@code Sec-Fetch-Site}.
 */
final class CrossSiteCheck {
  static final String REASON =
      "a page of another origin must send Content-Type: application/json, and be listed in management.endpoints.web.cors.allowed-origins";

  private CrossSiteCheck() {}

  static boolean rejects(String method, Function<String, @Nullable String> headers) {
    String type = Objects.toString(headers.apply("Content-Type"), "");
    if (!method.equals("POST") || type.matches("(?i)application/([\\w.-]+\\+)?json\\s*(;.*)?")) {
      return false;
    }
    String site = headers.apply("Sec-Fetch-Site");
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    // Browsers omit Sec-Fetch-Site without TLS.
    String origin = headers.apply("Origin");
    return origin != null
        && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(headers.apply("Host"));
  }
}
