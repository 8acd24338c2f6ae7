package io.replistore.server;

import io.replistore.raft.RaftStoreConfig;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Maps {@code --listen-peer-urls} to the addresses that the member binds. */
final class PeerListeners {
  private PeerListeners() {}

  /**
   * Binds each URL that no other one covers. Without TLS, {@code https://} URLs stay closed; {@link
   * TlsFlags} warns about them.
   */
  static void bind(RaftStoreConfig.Builder builder, List<URI> urls, boolean usesTls) {
    List<URI> bound = new ArrayList<>(urls.subList(0, 1));
    for (URI url : urls.subList(1, urls.size())) {
      boolean isAllowed = usesTls || !Urls.isEncrypted(url);
      if (isAllowed && bound.stream().noneMatch(other -> covers(other, url))) {
        bound.removeIf(other -> covers(url, other));
        bound.add(url);
      }
    }
    builder.bindHost(Urls.host(bound.getFirst())).bindPort(Urls.port(bound.getFirst()));
    bound.stream().skip(1).forEach(url -> builder.alsoBind(Urls.host(url), Urls.port(url)));
  }

  /** Whether a socket bound to {@code url} also receives the connections to {@code other}. */
  private static boolean covers(URI url, URI other) {
    if (Urls.port(url) != Urls.port(other)) {
      return false;
    }
    InetSocketAddress address = resolve(url);
    return address.equals(resolve(other))
        || (!address.isUnresolved() && address.getAddress().isAnyLocalAddress());
  }

  private static InetSocketAddress resolve(URI url) {
    return new InetSocketAddress(Urls.host(url), Urls.port(url));
  }
}
