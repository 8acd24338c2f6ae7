package io.replistore.core.internal.common.settings;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The properties that {@code RaftService} reads in addition to those of a member. They are no rows
 * of {@link Options}, because a builder's {@code settings} must keep treating them as unknown.
 */
final class ServiceProperties {
  static final Map<String, Format> FORMATS =
      Map.ofEntries(
          entry("replistore.backup.directory", Format.PATH),
          entry("replistore.backup.every", Format.DURATION),
          entry("replistore.gateway.enabled", Format.FLAG),
          entry("replistore.gateway.listen", Format.TEXT),
          entry("replistore.gateway.listen-for-metrics", Format.TEXT),
          entry("replistore.gateway.client-urls", Format.LIST),
          entry("replistore.gateway.console", Format.FLAG),
          entry("replistore.gateway.console-operations", Format.FLAG),
          entry("replistore.gateway.console-config-changes", Format.FLAG),
          entry("replistore.gateway.plaintext-allowed", Format.FLAG),
          entry("replistore.gateway.root-password-file", Format.PATH),
          entry("replistore.gateway.tls.certificate", Format.PATH),
          entry("replistore.gateway.tls.private-key", Format.PATH),
          entry("replistore.gateway.tls.trusted-ca", Format.PATH));

  private ServiceProperties() {}
}
