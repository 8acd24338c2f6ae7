package io.replistore.gateway;

import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A gateway's TLS configuration.
 *
 * @param contexts returns a context with the gateway's key and the CAs for client certificates. It
 *     is called when the gateway opens, where a failure is thrown, and for each new connection, so
 *     it should return the same instance until something changes
 * @param needsClientCertificate whether clients without a certificate are rejected; if not, they
 *     need a login, except at a loopback address, and so do clients with a certificate from one of
 *     the JVM's default CAs
 */
public record GatewayTls(Supplier<SSLContext> contexts, boolean needsClientCertificate) {
  /** Validates the configuration. */
  public GatewayTls {
    Objects.requireNonNull(contexts, "contexts");
  }

  /** Omits the contexts: their supplier may hold a password. */
  @Override
  public String toString() {
    return "GatewayTls[needsClientCertificate=" + needsClientCertificate + "]";
  }
}
