package io.replistore.raft.internal.io.transport.tcp;

import java.util.Arrays;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Mutual TLS, using the context that is current when each connection opens. */
public record ContextTls(Supplier<SSLContext> accepting, Supplier<SSLContext> connecting)
    implements Tls {
  private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

  /** Cipher suites with forward secrecy and authenticated encryption. */
  private static final Pattern CIPHER_SUITE =
      Pattern.compile("TLS_(ECDHE_(ECDSA|RSA)_WITH_)?(AES|CHACHA20)_\\w*(GCM|POLY1305)_SHA\\d+");

  /** Asks {@code contexts} for each connection. */
  public ContextTls(Supplier<SSLContext> contexts) {
    this(contexts, contexts);
  }

  @Override
  public SSLEngine toServer(String host, int port) {
    SSLEngine engine = connecting.get().createSSLEngine(host, port);
    engine.setUseClientMode(true);
    SSLParameters parameters = parameters(engine);
    // The name in the certificate must be that of the host.
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    engine.setSSLParameters(parameters);
    return engine;
  }

  @Override
  public SSLEngine ofClient() {
    SSLEngine engine = accepting.get().createSSLEngine();
    engine.setUseClientMode(false);
    SSLParameters parameters = parameters(engine);
    parameters.setNeedClientAuth(true);
    engine.setSSLParameters(parameters);
    return engine;
  }

  private static SSLParameters parameters(SSLEngine engine) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(PROTOCOLS);
    parameters.setCipherSuites(
        Arrays.stream(engine.getEnabledCipherSuites())
            .filter(suite -> CIPHER_SUITE.matcher(suite).matches())
            .toArray(String[]::new));
    return parameters;
  }
}
