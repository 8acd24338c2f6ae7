package io.replistore.core.internal.common.health;

import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** An {@link SSLContext} that remembers its certificates, which a plain one does not reveal. */
public final class InspectableContext extends SSLContext {
  private final List<X509Certificate> chain;
  private final List<X509Certificate> trusted;

  /** Behaves like {@code context}, which presents {@code chain} and trusts {@code trusted}. */
  public InspectableContext(
      SSLContext context, List<X509Certificate> chain, List<X509Certificate> trusted) {
    super(new Delegate(context), context.getProvider(), context.getProtocol());
    this.chain = List.copyOf(chain);
    this.trusted = List.copyOf(trusted);
  }

  /** The certificate that it presents, followed by its issuers. */
  public List<X509Certificate> chain() {
    return chain;
  }

  List<X509Certificate> trusted() {
    return trusted;
  }

  private static final class Delegate extends SSLContextSpi {
    private final SSLContext context;

    Delegate(SSLContext context) {
      this.context = context;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
        throws KeyManagementException {
      context.init(keys, trust, random);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return context.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return context.getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return context.createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return context.createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return context.getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return context.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return context.getSupportedSSLParameters();
    }
  }
}
