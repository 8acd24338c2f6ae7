package io.replistore.api.cluster;

import java.time.Instant;

/**
 * The validity period of a TLS certificate that a member depends on.
 *
 * @param use what the certificate is for: {@code peer} for connections between members, {@code
 *     gateway} for the clients of an etcd gateway
 * @param isAuthority whether the certificate is a CA's, rather than the member's own
 * @param subject the distinguished name of the certificate's subject
 * @param notBefore when the certificate became valid
 * @param notAfter when the certificate expires
 */
public record CertificateStatus(
    String use, boolean isAuthority, String subject, Instant notBefore, Instant notAfter) {}
