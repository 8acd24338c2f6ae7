package io.replistore.gateway.http;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpHeaderNames;
import io.replistore.gateway.shaded.netty.handler.codec.http.HttpHeaders;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Blocks requests from foreign web pages. Any page could otherwise write to a developer's store, at
 * {@code 127.0.0.1} or through DNS rebinding.
 */
public final class OriginCheck {
  private static final String ALL = "*";
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-f:.%]+\\]");

  private final Set<String> hosts;
  private final List<String> origins;

  /**
   * Allows the hosts of the client URLs, and those that are listed.
   *
   * @param clientUrls the advertised client URLs
   * @param hosts additional allowed host names
   * @param origins allowed origins
   */
  public OriginCheck(List<String> clientUrls, List<String> hosts, List<String> origins) {
    this.hosts =
        Stream.concat(clientUrls.stream().map(OriginCheck::hostOf), hosts.stream())
            .map(host -> host.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    this.origins = List.copyOf(origins);
  }

  private static String hostOf(String url) {
    try {
      // URI does not parse hosts with an underscore.
      String authority = new URI(url).getRawAuthority();
      return authority == null ? "" : withoutPort(authority);
    } catch (URISyntaxException e) {
      throw new InvalidConfigException("clientUrls", url, "must be a URL");
    }
  }

  private static String withoutPort(String authority) {
    return authority.replaceFirst(":[0-9]+$", "");
  }

  /**
   * Why a request is rejected; empty if it is allowed. The host name matters only where a web page
   * could reach data: in the console, and in API calls, which are POST requests and therefore have
   * an origin if a browser sends them. Other clients may use any name, such as that of a service.
   *
   * @param anyHost whether any host name is accepted: over TLS a browser detects a foreign name,
   *     and on ports that expose no data it is harmless
   */
  Optional<String> rejection(HttpHeaders headers, String path, boolean anyHost) {
    String host = headers.get(HttpHeaderNames.HOST, "");
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (!anyHost && (origin != null || ConsolePages.has(path)) && !admitsHost(host)) {
      return Optional.of(
          "host '%s' is not allowed for browsers; add it to allowHosts (--host-whitelist)"
              .formatted(withoutPort(host)));
    }
    return admitsOrigin(origin, host)
        ? Optional.empty()
        : Optional.of(
            "origin '%s' is not allowed; add it to allowOrigins (--cors)".formatted(origin));
  }

  private boolean admitsHost(String given) {
    String host = withoutPort(given.toLowerCase(Locale.ROOT));
    return host.isEmpty()
        || host.equals("localhost")
        || ADDRESS.matcher(host).matches()
        || hosts.contains(ALL)
        || hosts.contains(host);
  }

  /** Only browsers send an origin. For the gateway's own pages it equals the request's host. */
  private boolean admitsOrigin(@Nullable String origin, String host) {
    return origin == null
        || isAllowed(origin)
        || origin.replaceFirst("^https?://", "").equals(host);
  }

  private boolean isAllowed(String origin) {
    return origins.contains(ALL) || origins.contains(origin);
  }

  /** Adds the CORS headers that let the page read the response. */
  void allow(HttpHeaders requested, HttpHeaders responded) {
    String origin = requested.get(HttpHeaderNames.ORIGIN);
    if (origin != null && isAllowed(origin)) {
      responded
          .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
          .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "POST, GET, OPTIONS")
          .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "accept, content-type, authorization")
          .set(HttpHeaderNames.VARY, "origin");
    }
  }
}
