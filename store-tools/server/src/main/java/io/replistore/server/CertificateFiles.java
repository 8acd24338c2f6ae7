package io.replistore.server;

import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;

/** Loads the certificate files named by flags. */
final class CertificateFiles {
  private static final String REVOKED = "-crl-file";
  private static final String ALLOWED = "-cert-allowed";

  private CertificateFiles() {}

  /**
   * The certificates for the client or the peer port.
   *
   * @param prefix the prefix of that port's flags
   * @param authorities the trusted CAs
   * @param others {@code client} or {@code peer}: the prefix of the flags that restrict who may
   *     connect
   */
  static TlsConfig of(Flags flags, String prefix, Path authorities, String others) {
    Path certificate = flags.file(prefix + "cert-file");
    Path key = flags.file(prefix + "key-file");
    String revoked = others + REVOKED;
    TlsConfig files =
        flags.has(revoked)
            ? TlsConfig.pemFiles(certificate, key, authorities, flags.file(revoked))
            : TlsConfig.pemFiles(certificate, key, authorities);
    return CertificateNames.of(flags, others + ALLOWED).map(files::trustOnly).orElse(files);
  }

  /**
   * Throws if a flag restricts certificates although none are required.
   *
   * @param others as above
   * @param needed the flags that make certificates required
   */
  static void requireNone(Flags flags, String others, String needed) {
    for (String flag : List.of(REVOKED, ALLOWED + "-cn", ALLOWED + "-hostname")) {
      if (flags.has(others + flag)) {
        throw new UsageException("--" + others + flag + " needs " + needed, others + flag);
      }
    }
  }
}
