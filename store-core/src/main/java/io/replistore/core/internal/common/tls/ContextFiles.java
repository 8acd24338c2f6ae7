package io.replistore.core.internal.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/** The files that hold a private key and the trusted certificates. */
public interface ContextFiles {
  List<Path> paths();

  /** Rereads all files. The context only trusts peers whose certificate is {@code accepted}. */
  SSLContext read(Predicate<X509Certificate> accepted) throws IOException, GeneralSecurityException;
}
