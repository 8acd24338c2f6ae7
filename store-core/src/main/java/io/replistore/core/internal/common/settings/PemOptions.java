package io.replistore.core.internal.common.settings;

import java.nio.file.Path;

/** The three files of a {@code tls} section. All may be renewed while the store runs. */
public record PemOptions(
    Option<Path> certificate, Option<Path> privateKey, Option<Path> trustedCa) {
  static PemOptions declare(Declarations group, String section, StoreKind... kinds) {
    return new PemOptions(
        group
            .add(section + "certificate", Format.FILE)
            .on(kinds)
            .means(
                "PEM file with the certificate of this instance, followed by any intermediate certificates."),
        group
            .add(section + "private-key", Format.FILE)
            .on(kinds)
            .means("PEM file with its private key."),
        group
            .add(section + "trusted-ca", Format.FILE)
            .on(kinds)
            .means("PEM file with the trusted CAs."));
  }

  public boolean isAnySet(Settings settings) {
    return settings.hasAny(certificate, privateKey, trustedCa);
  }
}
