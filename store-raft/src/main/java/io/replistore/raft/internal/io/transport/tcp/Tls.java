package io.replistore.raft.internal.io.transport.tcp;

import javax.net.ssl.SSLEngine;

/**
 * Creates the TLS engines for new connections. May read files, so callers must be able to block.
 */
public interface Tls {
  /** For an outgoing connection to {@code host}, which must match the peer's certificate. */
  SSLEngine toServer(String host, int port);

  /** For an incoming connection, whose peer must present a certificate. */
  SSLEngine ofClient();
}
