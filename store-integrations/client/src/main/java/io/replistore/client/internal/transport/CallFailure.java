package io.replistore.client.internal.transport;

import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.Map;
import java.util.Objects;

/** A call has ended without a response. */
public final class CallFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Rejection rejection;
  private final boolean isFromGateway;
  private final Status.Code code;
  private final transient Map<String, String> replies;

  /** {@code isFromGateway} is whether the server has identified itself as Replistore. */
  public CallFailure(Status status, boolean isFromGateway) {
    this(status, isFromGateway, Map.of());
  }

  public CallFailure(Status status, boolean isFromGateway, Map<String, String> replies) {
    super(describe(status), status.getCause(), false, false);
    this.rejection = Rejection.of(status);
    this.isFromGateway = isFromGateway;
    this.code = status.getCode();
    this.replies = replies;
  }

  /** The server has ended a call without an error, but also without a response. */
  public static CallFailure ended() {
    return new CallFailure(Status.UNAVAILABLE.withDescription("the server ended the call"), false);
  }

  private static String describe(Status status) {
    String text = Objects.requireNonNullElse(status.getDescription(), status.getCode().name());
    // gRPC appends a dump of the channel's pipeline to some errors.
    String first = text.lines().findFirst().orElse("");
    if (first.contains("shutdownNow")) {
      return "the client gave up the connection";
    }
    return status.getCause() == null
        ? first
        : first + ": " + StoreException.describe(status.getCause());
  }

  public Rejection rejection() {
    return rejection;
  }

  /** The extensions that a gateway has attached to the error. */
  public Map<String, String> replies() {
    return replies;
  }

  /** Whether the server lacks a gateway's method, or a proxy does not allow it. */
  public boolean isMethodUnavailable() {
    return code == Status.Code.UNIMPLEMENTED
        || (code == Status.Code.PERMISSION_DENIED && !isFromGateway);
  }

  public boolean isFromGateway() {
    return isFromGateway;
  }

  /** What {@code failure} of a future means; {@link Rejection#UNKNOWN} unless it is of a call. */
  public static Rejection rejectionOf(Throwable failure) {
    return Futures.cause(failure) instanceof CallFailure call ? call.rejection : Rejection.UNKNOWN;
  }
}
