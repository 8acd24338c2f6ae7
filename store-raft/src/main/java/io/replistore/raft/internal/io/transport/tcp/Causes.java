package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.api.error.StoreException;
import io.replistore.raft.internal.io.transport.ConnectFailure;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.shaded.netty.channel.ConnectTimeoutException;
import io.replistore.raft.shaded.netty.handler.codec.DecoderException;
import io.replistore.raft.shaded.netty.handler.codec.TooLongFrameException;
import io.replistore.raft.shaded.netty.handler.ssl.NotSslRecordException;
import io.replistore.raft.shaded.netty.handler.ssl.SslHandshakeTimeoutException;
import io.replistore.raft.shaded.netty.handler.timeout.ReadTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Why a connection ended, in a few words. */
final class Causes {
  /** The JDK puts the name of the TLS alert before its message. */
  private static final Pattern ALERT = Pattern.compile("^\\([a-z_]+\\) ");

  private static final String USAGE =
      "; members need a certificate with extendedKeyUsage=serverAuth,clientAuth";

  private Causes() {}

  /** What {@code failure} of an outgoing connection reveals about the other member. */
  static ConnectFailure classify(Throwable failure) {
    return switch (unwrap(failure)) {
      case ConnectTimeoutException _, SslHandshakeTimeoutException _ -> ConnectFailure.INCONCLUSIVE;
      case ConnectException _, UnknownHostException _ -> ConnectFailure.NOT_RUNNING;
      case SSLHandshakeException _, NotSslRecordException _ -> ConnectFailure.REJECTED;
      case Handshake.RejectedException e when e.rejection != null -> e.rejection.failure();
      default -> ConnectFailure.INCONCLUSIVE;
    };
  }

  /** Whether {@code failure} of an established connection means that the other side closed it. */
  static boolean isClose(Throwable failure) {
    Throwable cause = unwrap(failure);
    return cause instanceof IOException && !(cause instanceof SSLException);
  }

  /** Whether {@code kind}, from {@link #kindOf}, is what TLS looks like to a plaintext port. */
  static boolean isTlsInsteadOfPlaintext(Object kind) {
    return kind.equals(TooLongFrameException.class);
  }

  private static Throwable unwrap(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof DecoderException && cause != null ? cause : failure;
  }

  /** Equal for failures that differ only in details, which the other side may have chosen. */
  static Object kindOf(Throwable failure) {
    Throwable cause = unwrap(failure);
    if (cause instanceof SSLException) {
      return rootMessage(cause).split(":", 2)[0]; // the JDK has no type for most TLS failures
    }
    return cause instanceof Handshake.RejectedException ? describe(cause) : cause.getClass();
  }

  static String describe(Throwable failure) {
    Throwable cause = unwrap(failure);
    return switch (cause) {
      case OutOfMemoryError _ -> "this member is out of memory: " + cause.getMessage();
      case Handshake.RejectedException _ -> String.valueOf(cause.getMessage());
      case NotSslRecordException _ -> "TLS is required, but the other side sent plaintext";
      case TooLongFrameException _, Frame.MalformedException _ ->
          "not the member protocol: " + cause.getMessage();
      case SSLException _ when isIllegalHostName(cause) ->
          "TLS failed, the JDK cannot verify this host name; use one without underscores, or"
              + " TlsConfig.pemFiles or keyStores instead of contexts";
      case SSLException _ -> "TLS failed, " + rootMessage(cause);
      case ReadTimeoutException _ -> "the other side was silent for too long";
      case UnknownHostException _ -> "the host cannot be resolved";
      case ConnectException _ -> "cannot connect: " + cause.getMessage();
      case ClosedChannelException _ -> "the other side has closed the connection";
      case IOException _ -> "the connection broke: " + cause.getMessage();
      default -> StoreException.describe(cause);
    };
  }

  private static boolean isIllegalHostName(Throwable failure) {
    return String.valueOf(failure.getMessage()).contains("Illegal given domain name");
  }

  /** The innermost cause describes what is wrong with a certificate. */
  private static String rootMessage(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String message = ALERT.matcher(String.valueOf(root.getMessage())).replaceFirst("");
    if (root instanceof CertificateExpiredException) {
      return "the certificate of the other side has expired (" + message + ")";
    } else if (root instanceof CertificateNotYetValidException) {
      return "the certificate of the other side is not valid yet (" + message + ")";
    } else if (message.endsWith("certificate_expired")) {
      return "the certificate of this member has expired (" + message + ")";
    }
    return message.startsWith("Extended key usage") ? message + USAGE : message;
  }
}
