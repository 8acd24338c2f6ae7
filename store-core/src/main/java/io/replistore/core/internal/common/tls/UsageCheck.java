package io.replistore.core.internal.common.tls;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.health.InspectableContext;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Passes contexts on, and warns once about each whose certificate is not valid for its side of a
 * connection. It is not rejected, because it may work while the member is alone.
 */
public final class UsageCheck implements Supplier<SSLContext> {
  private static final Log log = Slf4jLog.of(UsageCheck.class);
  private static final String ANY_USAGE = "2.5.29.37.0";

  private final Supplier<SSLContext> contexts;
  private final String name;
  private final String oid;
  private final AtomicReference<SSLContext> checked = new AtomicReference<>();

  private UsageCheck(Supplier<SSLContext> contexts, String name, String oid) {
    this.contexts = contexts;
    this.name = name;
    this.oid = oid;
  }

  /** For contexts that accept connections. */
  public static UsageCheck ofServer(Supplier<SSLContext> contexts) {
    return new UsageCheck(contexts, "serverAuth", "1.3.6.1.5.5.7.3.1");
  }

  /** For contexts that open connections. */
  public static UsageCheck ofClient(Supplier<SSLContext> contexts) {
    return new UsageCheck(contexts, "clientAuth", "1.3.6.1.5.5.7.3.2");
  }

  @Override
  public SSLContext get() {
    SSLContext context = contexts.get();
    if (!context.equals(checked.getAndSet(context))
        && context instanceof InspectableContext known
        && !isAllowed(known.chain().getFirst())) {
      log.warn(
          "other members will reject this member's certificate, because members both accept and open connections; issue it with extendedKeyUsage=serverAuth,clientAuth missing={}",
          name);
    }
    return context;
  }

  private boolean isAllowed(X509Certificate certificate) {
    try {
      List<String> usage = certificate.getExtendedKeyUsage();
      return usage == null || usage.contains(ANY_USAGE) || usage.contains(oid);
    } catch (CertificateParsingException e) {
      return false;
    }
  }
}
