package io.replistore.server;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that URL flags and TLS flags agree. A port that is named with {@code https://} uses TLS
 * and verifies the certificates that the flags demand, or the start is rejected. A mismatch that
 * leaves no such port unprotected is a warning, as in etcd.
 */
final class TlsFlags {
  private static final String LISTEN_PEER = "listen-peer-urls";
  private static final String ADVERTISE_PEER = "initial-advertise-peer-urls";
  private static final String INITIAL_CLUSTER = "initial-cluster";
  private static final String METRICS = "listen-metrics-urls";

  private final Flags flags;
  private final List<String> warnings = new ArrayList<>();

  private TlsFlags(Flags flags) {
    this.flags = flags;
  }

  /**
   * Checks the peer port, which uses TLS if the first advertised URL does.
   *
   * @return warnings to log
   * @throws UsageException if the port would be less protected than a flag says
   */
  static List<String> checkPeers(
      Flags flags, List<URI> listen, List<URI> advertised, List<URI> cluster, boolean wasMember) {
    TlsFlags check = new TlsFlags(flags);
    check.warnOfFurtherUrls(ADVERTISE_PEER, advertised);
    URI own = advertised.getFirst();
    check.warnOfOtherPeerScheme(listen, own);
    if (Urls.isEncrypted(own)) {
      check.requireVerification("peer-");
    } else {
      check.requirePlaintextPeers(listen, own, cluster, wasMember);
      check.warnOfUnusedFlags("peer-", ADVERTISE_PEER);
    }
    return check.warnings;
  }

  /**
   * Checks the client and metrics ports, each of which uses TLS if its own URL does.
   *
   * @return warnings to log
   * @throws UsageException if a port would be less protected than a flag says
   */
  static List<String> checkClients(
      Flags flags, List<URI> listen, List<URI> advertised, List<URI> metrics) {
    TlsFlags check = new TlsFlags(flags);
    List<URI> all = Stream.concat(listen.stream(), metrics.stream()).toList();
    if (all.stream().anyMatch(Urls::isEncrypted)) {
      check.requireVerification("");
    }
    if (listen.stream().noneMatch(Urls::isEncrypted)) {
      check.warnOfUnusedFlags("", "listen-client-urls");
    }
    metrics.stream().filter(Urls::isEncrypted).forEach(url -> requireTlsAt(url, listen, metrics));
    advertised.forEach(url -> check.warnOfOtherScheme(url, listen));
    return check.warnings;
  }

  private void requirePlaintextPeers(
      List<URI> listen, URI own, List<URI> cluster, boolean wasMember) {
    List<Integer> plaintext =
        listen.stream()
            .filter(url -> url.equals(listen.getFirst()) || !Urls.isEncrypted(url))
            .map(Urls::port)
            .toList();
    for (URI url : listen) {
      if (Urls.isEncrypted(url) && plaintext.contains(Urls.port(url))) {
        throw new UsageException(
            plaintextPeers(LISTEN_PEER, url, own), LISTEN_PEER, ADVERTISE_PEER);
      }
    }
    Optional<String> mismatch =
        cluster.stream()
            .filter(Urls::isEncrypted)
            .findFirst()
            .map(url -> plaintextPeers(INITIAL_CLUSTER, url, own));
    // After the bootstrap that flag may be outdated, as in etcd.
    if (mismatch.isPresent() && !wasMember) {
      throw new UsageException(mismatch.get(), INITIAL_CLUSTER, ADVERTISE_PEER);
    }
    mismatch.ifPresent(warnings::add);
  }

  private static String plaintextPeers(String flag, URI encrypted, URI own) {
    return String.format(
        "--%s has \"%s\", but --%s is \"%s\", which makes peer traffic plaintext; use https://"
            + " in both for TLS, or http:// in both",
        flag, encrypted, ADVERTISE_PEER, own);
  }

  /** Automatic TLS has no CA, so it accepts every certificate or requests none. */
  private void requireVerification(String prefix) {
    if (flags.has(prefix + "cert-file") || !flags.isOn(prefix + "auto-tls")) {
      return;
    }
    List<String> demands = given(prefix, "client-cert-auth", "trusted-ca-file");
    if (!demands.isEmpty()) {
      throw new UsageException(
          String.format(
              "--%1$s has no effect with --%2$sauto-tls, which verifies no certificates; set"
                  + " --%2$scert-file and --%2$skey-file, or remove --%1$s",
              demands.getFirst(), prefix),
          demands.getFirst());
    }
  }

  /** A metrics URL that shares its address with another URL gets the scheme of that one. */
  private static void requireTlsAt(URI url, List<URI> listen, List<URI> metrics) {
    List<URI> clients = at(url, listen);
    List<URI> sharing = at(url, metrics);
    boolean hasTls =
        clients.isEmpty()
            ? Urls.isEncrypted(sharing.getLast())
            : clients.stream().anyMatch(Urls::isEncrypted);
    if (!hasTls) {
      throw new UsageException(
          String.format(
              "--%s has \"%s\", but another URL makes that port plaintext; use another port",
              METRICS, url),
          METRICS);
    }
  }

  private static List<URI> at(URI url, List<URI> urls) {
    return urls.stream().filter(other -> Urls.address(other).equals(Urls.address(url))).toList();
  }

  private void warnOfFurtherUrls(String flag, List<URI> urls) {
    if (urls.size() > 1) {
      warnings.add(
          String.format("only the first URL of --%s is used: \"%s\"", flag, urls.getFirst()));
    }
  }

  /** All peer connections use the scheme of the advertised URL. */
  private void warnOfOtherPeerScheme(List<URI> listen, URI own) {
    String effect = Urls.isEncrypted(own) ? "accepts only TLS" : "is not opened";
    for (URI url : listen) {
      if (Urls.isEncrypted(url) != Urls.isEncrypted(own)) {
        warnings.add(
            String.format(
                "\"%s\" in --%s %s, because --%s is \"%s\"",
                url, LISTEN_PEER, effect, ADVERTISE_PEER, own));
      }
    }
  }

  private void warnOfUnusedFlags(String prefix, String urlFlag) {
    List<String> unused =
        given(prefix, "cert-file", "key-file", "trusted-ca-file", "client-cert-auth", "auto-tls");
    if (!unused.isEmpty()) {
      warnings.add(
          String.format(
              "--%s is http://, so these connections are neither encrypted nor checked for"
                  + " certificates, despite --%s",
              urlFlag, String.join(", --", unused)));
    }
  }

  /** Correct behind a proxy that terminates TLS, and a typo otherwise. */
  private void warnOfOtherScheme(URI advertised, List<URI> listen) {
    if (listen.stream().noneMatch(url -> url.getScheme().equals(advertised.getScheme()))) {
      warnings.add(
          String.format(
              "--advertise-client-urls has \"%s\", but --listen-client-urls has no %s:// URL",
              advertised, advertised.getScheme()));
    }
  }

  private List<String> given(String prefix, String... names) {
    return Stream.of(names)
        .map(name -> prefix + name)
        .filter(name -> KnownFlags.isSwitch(name) ? flags.isOn(name) : flags.has(name))
        .toList();
  }
}
