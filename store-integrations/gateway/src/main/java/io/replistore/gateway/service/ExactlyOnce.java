package io.replistore.gateway.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteId;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.LeaseGrpc;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Outcomes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets clients retry writes. A <i>ticket</i> is the history, a committed index and a hash of the
 * user; a write's ID is a ticket and two numbers of the client. Each number has 16 hexadecimal
 * digits.
 */
public final class ExactlyOnce {
  private static final int DIGITS = 16;
  private static final HexFormat HEX = HexFormat.of();
  private static final UUID ANY = new UUID(0, 0);

  /**
   * A ticket is renewed after so many log entries, so that most of the outcome window is left for
   * retries.
   */
  private static final long TICKET_ENTRIES = 64;

  private static final Set<MethodDescriptor<?, ?>> WRITES =
      Set.of(
          KVGrpc.getPutMethod(),
          KVGrpc.getDeleteRangeMethod(),
          KVGrpc.getTxnMethod(),
          KVGrpc.getCompactMethod(),
          LeaseGrpc.getLeaseGrantMethod(),
          LeaseGrpc.getLeaseRevokeMethod());

  private ExactlyOnce() {}

  public static boolean supports(Call<?, ?> call) {
    return WRITES.contains(call.method());
  }

  /** The method for writes with an ID. A server that would ignore the ID does not have it. */
  public static <Q, A> MethodDescriptor<Q, A> alias(MethodDescriptor<Q, A> method) {
    return method.toBuilder().setFullMethodName(method.getFullMethodName() + "Once").build();
  }

  /** {@code call}, which also replies with a ticket if the client asks for one. */
  public static <Q extends Message, A extends Message> Call.Single<Q, A> withTickets(
      Call.Single<Q, A> call) {
    return new Call.Single<>(
        call.method(),
        (request, caller) -> {
          if (caller.extensions().get(ExtensionNames.TICKET) != null) {
            issueTicket(caller, 0);
          }
          return call.action().respond(request, caller);
        });
  }

  /**
   * Names the cluster to a client that asks for a ticket, even if it is not logged in. Its token is
   * valid in only one cluster, so it could not compare its endpoints otherwise.
   */
  static void identifyCluster(Caller caller, long clusterId) {
    if (caller.extensions().get(ExtensionNames.TICKET) != null) {
      long history =
          MemberExtensions.of(caller.direct()).writeId(ANY).map(WriteId::history).orElse(0L);
      caller
          .extensions()
          .reply(ExtensionNames.CLUSTER, HEX.toHexDigits(clusterId) + HEX.toHexDigits(history));
      Bytes prefix = MemberExtensions.of(caller.direct()).prefix();
      if (!prefix.isEmpty()) {
        UUID hash = UUID.nameUUIDFromBytes(prefix.toByteArray());
        caller.extensions().reply(ExtensionNames.NAMESPACE, hash.toString());
      }
    }
  }

  /** {@code call} as it is served under its {@link #alias}. */
  public static <Q extends Message, A extends Message> Call.Single<Q, A> identified(
      Call.Single<Q, A> call) {
    return new Call.Single<>(call.method(), (request, caller) -> respond(call, request, caller));
  }

  private static <Q extends Message, A extends Message> CompletableFuture<A> respond(
      Call.Single<Q, A> call, Q request, Caller caller) {
    String text = caller.extensions().get(ExtensionNames.WRITE_ID);
    if (text == null || MemberExtensions.of(caller.direct()).writeId(ANY).isEmpty()) {
      throw Status.UNIMPLEMENTED
          .withDescription("the write has no ID, or this store takes none")
          .asRuntimeException();
    }
    ByteBuffer numbers = parse(text);
    String user = user(caller);
    WriteId id = new WriteId(numbers.getLong(), numbers.getLong(), bind(text + user, request));
    // Enabling authentication changes the user, whose retry would then count as another write.
    CompletableFuture<A> response =
        numbers.getLong() == user.hashCode()
            ? call.action().respond(request, caller.with(id))
            : CompletableFuture.failedFuture(
                new UnavailableException("the ticket is of another user"));
    return Outcomes.after(response, (result, failure) -> reply(caller, id, failure));
  }

  private static ByteBuffer parse(String id) {
    if (id.length() != 5 * DIGITS
        || !id.chars().allMatch(HexFormat::isHexDigit)
        || id.charAt(DIGITS) > '7') {
      throw Status.INVALID_ARGUMENT
          .withDescription("replistore-write-id must be a ticket and 32 hexadecimal digits")
          .asRuntimeException();
    }
    return ByteBuffer.wrap(HEX.parseHex(id));
  }

  /** Includes the certificate's subject, because it can select a view. */
  private static String user(Caller caller) {
    String name = Objects.requireNonNullElse(caller.permit().access().name(), "");
    String subject =
        caller.certificates().isEmpty()
            ? ""
            : caller.certificates().getFirst().getSubjectX500Principal().getName();
    return name.length() + ":" + name + subject.length() + ":" + subject;
  }

  /**
   * Another user or request makes it another write, so it cannot get or occupy this one's outcome.
   */
  private static UUID bind(String idAndUser, Message request) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(idAndUser.getBytes(UTF_8));
      ByteBuffer hash = ByteBuffer.wrap(digest.digest(request.toByteArray()));
      return new UUID(hash.getLong(), hash.getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM must provide SHA-256", e);
    }
  }

  private static void reply(Caller caller, WriteId id, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : ErrorMapping.unwrapped(failure);
    issueTicket(caller, cause == null ? id.afterIndex() + TICKET_ENTRIES : 0);
    if (cause instanceof ConditionFailedException) {
      caller.extensions().reply(ExtensionNames.OUTCOME, "void");
    } else if (cause instanceof UnavailableException) {
      caller.extensions().reply(ExtensionNames.OUTCOME, "skipped");
    } else if (cause instanceof IndeterminateException unknown) {
      unknown
          .appliedAt()
          .ifPresent(
              at -> caller.extensions().reply(ExtensionNames.OUTCOME, HEX.toHexDigits(at.value())));
    }
  }

  private static void issueTicket(Caller caller, long indexMin) {
    MemberExtensions.of(caller.direct())
        .writeId(ANY)
        .filter(now -> now.afterIndex() >= indexMin)
        .ifPresent(now ->
            caller
                .extensions()
                .reply(
                    ExtensionNames.TICKET,
                    HEX.toHexDigits(now.history())
                        + HEX.toHexDigits(now.afterIndex())
                        + HEX.toHexDigits((long) user(caller).hashCode())));
  }
}
