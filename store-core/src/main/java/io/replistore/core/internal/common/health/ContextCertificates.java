package io.replistore.core.internal.common.health;

import io.replistore.api.cluster.CertificateStatus;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** Finds the certificates whose expiry would break the connections of an {@link SSLContext}. */
final class ContextCertificates {
  private ContextCertificates() {}

  static List<CertificateStatus> of(String use, SSLContext context) throws SSLException {
    List<X509Certificate> path = new ArrayList<>();
    if (context instanceof InspectableContext known) {
      path.addAll(known.chain());
      authority(known).filter(ca -> !path.contains(ca)).ifPresent(path::add);
    } else {
      path.addAll(presentedChain(context));
    }
    boolean hasOwn = !(context instanceof InspectableContext known && known.chain().isEmpty());
    return path.stream()
        .map(one -> status(use, !hasOwn || !one.equals(path.getFirst()), one))
        .toList();
  }

  /**
   * The CA that issued the chain, or else the trusted CA that lasts longest. The others do not
   * count: a trust store may keep expired CAs that nothing uses, as it does after a rotation.
   */
  private static Optional<X509Certificate> authority(InspectableContext context) {
    Comparator<X509Certificate> issuerFirst =
        Comparator.comparing(ca ->
            context.chain().stream()
                .anyMatch(
                    one -> one.getIssuerX500Principal().equals(ca.getSubjectX500Principal())));
    return context.trusted().stream().max(issuerFirst.thenComparing(X509Certificate::getNotAfter));
  }

  /** Starts a handshake in memory, just far enough for the server side to choose its chain. */
  private static List<X509Certificate> presentedChain(SSLContext context) throws SSLException {
    SSLEngine client = context.createSSLEngine();
    client.setUseClientMode(true);
    SSLEngine server = context.createSSLEngine();
    server.setUseClientMode(false);
    ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), hello);
    server.unwrap(
        hello.flip(), ByteBuffer.allocate(server.getSession().getApplicationBufferSize()));
    for (Runnable task = server.getDelegatedTask();
        task != null;
        task = server.getDelegatedTask()) {
      task.run();
    }
    SSLSession session = server.getHandshakeSession();
    Certificate[] chain = session == null ? null : session.getLocalCertificates();
    if (chain == null) {
      throw new SSLException("the context presents no certificate");
    }
    return Stream.of(chain).map(X509Certificate.class::cast).toList();
  }

  private static CertificateStatus status(String use, boolean isAuthority, X509Certificate one) {
    return new CertificateStatus(
        use,
        isAuthority,
        one.getSubjectX500Principal().getName(),
        one.getNotBefore().toInstant(),
        one.getNotAfter().toInstant());
  }
}
