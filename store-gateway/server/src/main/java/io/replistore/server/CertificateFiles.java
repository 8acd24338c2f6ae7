package io.replistore.server;

import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.util.List;

/** Certificates that flags name. */
final class CertificateFiles {
  private static final String REVOKED = "-crl-file";
  private static final String ALLOWED = "-cert-allowed";

  private CertificateFiles() {}

  /**
   * Those of one side.
   *
   * @param prefix how the flags of that side begin
   * @param authorities who is trusted
   * @param others {@code client} or {@code peer}: how the flags begin that say who may connect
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
   * Throws if a flag says whose certificates are refused, but nobody has to show one.
   *
   * @param others as above
   * @param needed what makes them show one
   */
  static void requireNone(Flags flags, String others, String needed) {
    for (String flag : List.of(REVOKED, ALLOWED + "-cn", ALLOWED + "-hostname")) {
      if (flags.has(others + flag)) {
        throw new UsageException("--" + others + flag + " needs " + needed);
      }
    }
  }
}
