package io.replistore.server;

import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayLimits;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.TlsConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Maps flags to the gateway's configuration: client URLs and authentication. */
final class GatewayOptions {

  private static final String CLIENT_URL = "http://localhost:2379";

  /** A request's overhead beyond keys and values. */
  private static final int FRAME_BYTES = 512 * 1024;

  /** etcd's default bcrypt cost. */
  private static final int BCRYPT_COST = 10;

  private static final int BCRYPT_COST_MIN = 4;
  private static final int BCRYPT_COST_MAX = 20;

  /** The largest 32-bit number. */
  private static final long STREAMS_MAX = 0xFFFF_FFFFL;

  private final Flags flags;

  GatewayOptions(Flags flags) {
    this.flags = flags;
  }

  GatewayConfig config() {
    List<URI> listen = new ArrayList<>(Urls.of(flags, "listen-client-urls", CLIENT_URL));
    listen.addAll(Urls.of(flags, "listen-client-http-urls", ""));
    List<URI> reported =
        Urls.of(flags, "advertise-client-urls", flags.text("listen-client-urls", CLIENT_URL));
    GatewayConfig.Builder builder =
        GatewayConfig.builder()
            .clientUrls(reported.stream().map(URI::toString).toList())
            .allowHosts(flags.list("host-whitelist", ""))
            .allowOrigins(flags.list("cors", ""))
            .pingIntervalMin(Durations.of(flags, "grpc-keepalive-min-time", "5s"))
            .auth(auth())
            .limits(limits());
    if (listen.stream().anyMatch(url -> !Urls.isEncrypted(url) && !Urls.isLoopback(url))) {
      builder.allowPlaintextOutsideLoopback(); // Such a URL says that its network is trusted.
    }
    Stream.of("watch-progress-notify-interval", "experimental-watch-progress-notify-interval")
        .map(name -> Durations.parse(name, flags.text(name, "0")))
        .filter(interval -> !interval.isZero())
        .forEach(builder::progressInterval);
    if (flags.word("initial-advertise-peer-urls", "").startsWith("https")) {
      builder.peersUseTls();
    }
    MemberNames.shortened(flags).forEach(builder::fullNameOf);
    if (flags.isOn("console")) {
      builder.console();
    }
    if (flags.isOn("console-config-changes")) {
      builder.consoleConfigChanges();
    }
    if (flags.isOn("console-operations")) {
      builder.consoleOperations();
    }
    List<URI> metrics = Urls.of(flags, "listen-metrics-urls", "");
    TlsFlags.checkClients(flags, listen, reported, metrics).forEach(flags::warn);
    List<URI> encrypted =
        Stream.of(listen, metrics).flatMap(List::stream).filter(Urls::isEncrypted).toList();
    boolean hasTls = addTls(builder, encrypted);
    if (!flags.isOn("client-cert-auth")) {
      builder.usersByPasswordOnly();
    }
    for (URI url : listen) {
      if (hasTls && !Urls.isEncrypted(url)) {
        builder.listenPlaintext(Urls.address(url));
      } else {
        builder.listen(Urls.address(url));
      }
    }
    metrics.forEach(url -> builder.listenForMetrics(Urls.address(url), Urls.isEncrypted(url)));
    return builder.build();
  }

  private GatewayAuth auth() {
    GatewayAuth normal = GatewayAuth.DEFAULT;
    int cost = flags.number("bcrypt-cost", BCRYPT_COST, BCRYPT_COST_MIN, BCRYPT_COST_MAX);
    // The hash is not bcrypt, but here too each increment doubles the work.
    int rounds = (int) ((long) normal.passwordRounds() << cost >> BCRYPT_COST);
    return new GatewayAuth(tokenLifetime(normal.tokenLifetime()), rounds);
  }

  /** Tokens are opaque to clients, so our own format is used whichever type is configured. */
  private Duration tokenLifetime(Duration normal) {
    String kind = flags.word("auth-token", "simple");
    if (!kind.equals("simple") && !kind.startsWith("jwt,")) {
      throw Flags.invalid("auth-token", kind, "simple or jwt,...");
    }
    if (!kind.equals("simple")) {
      flags.warn("--auth-token: tokens are not JWTs here, and only the option ttl has an effect");
    }
    Duration wanted =
        Stream.of(kind.split(","))
            .filter(option -> option.startsWith("ttl="))
            .map(option -> Durations.parse("auth-token", option.substring("ttl=".length())))
            .findFirst()
            .orElse(Duration.ofSeconds(flags.number("auth-token-ttl", 0, 0, Integer.MAX_VALUE)));
    return wanted.isZero() ? normal : wanted;
  }

  private GatewayLimits limits() {
    return GatewayLimits.DEFAULT
        .withRequestBytesMax(MemberOptions.requestBytesMax(flags) + FRAME_BYTES)
        .withConnectionCallsMax(streamsMax());
  }

  /** As in etcd, 0 means unlimited, and so does the maximum, which is etcd's default. */
  private int streamsMax() {
    long streams = flags.number("max-concurrent-streams", 0);
    if (streams < 0 || streams > STREAMS_MAX) {
      throw Flags.invalid(
          "max-concurrent-streams", Long.toString(streams), "from 0 to " + STREAMS_MAX);
    }
    return streams == 0 ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, streams);
  }

  private boolean addTls(GatewayConfig.Builder builder, List<URI> encrypted) {
    boolean needsCertificate = flags.isOn("client-cert-auth") || flags.has("trusted-ca-file");
    if (!flags.has("cert-file") || !needsCertificate) {
      CertificateFiles.requireNone(flags, "client", "--cert-file and --client-cert-auth");
    }
    if (!flags.has("cert-file")) {
      if (encrypted.isEmpty()) {
        return false;
      }
      if (!flags.isOn("auto-tls")) {
        throw new UsageException(
            "https:// client URLs need --cert-file and --key-file, or --auto-tls",
            "cert-file",
            "key-file",
            "auto-tls");
      }
      SSLContext own =
          SelfSignedCertificate.forClients(encrypted, flags.number("self-signed-cert-validity", 1));
      builder.tls(new GatewayTls(() -> own, false));
      return true;
    }
    if (!flags.has("key-file")) {
      throw new UsageException("--cert-file needs --key-file", "cert-file");
    }
    // Without CAs, clients are not asked for certificates, but the loader requires some.
    Path authorities = flags.file(flags.has("trusted-ca-file") ? "trusted-ca-file" : "cert-file");
    TlsConfig files = CertificateFiles.of(flags, "", authorities, "client");
    builder.tls(new GatewayTls(files::sslContext, needsCertificate));
    return true;
  }
}
