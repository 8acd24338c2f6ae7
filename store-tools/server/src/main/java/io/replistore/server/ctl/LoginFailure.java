package io.replistore.server.ctl;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.internal.HealthReasons;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.Runbook;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A login needs a quorum. This explains a failed one with the member's probes, which need none. */
final class LoginFailure {
  private static final Pattern READYZ = Pattern.compile("\\[-]\\w+ failed: (.+)");
  private static final Pattern HEALTH = Pattern.compile("\"reason\":\"(RAFT NO LEADER)\"");
  private static final Pattern STATE = Pattern.compile("([A-Z_]+): ");

  /** An alarm would hide a missing leader. The probe has etcd's name for one of them. */
  private static final String HEALTH_WITHOUT_ALARMS =
      Stream.of(Alarm.values())
          .filter(Alarm::isCritical)
          .map(alarm -> "&exclude=" + alarm)
          .collect(Collectors.joining("", "/health?exclude=NOSPACE", ""));

  private static final Set<Status.Code> NO_FAULT_OF_THE_USER =
      Set.of(
          Status.Code.UNAVAILABLE,
          Status.Code.DEADLINE_EXCEEDED,
          Status.Code.INTERNAL,
          Status.Code.UNKNOWN,
          Status.Code.DATA_LOSS,
          Status.Code.RESOURCE_EXHAUSTED);

  private LoginFailure() {}

  /** Returns {@code failure} itself unless the member cannot serve, or has not responded. */
  static StatusRuntimeException explain(Endpoint endpoint, StatusRuntimeException failure) {
    Status status = failure.getStatus();
    if (!NO_FAULT_OF_THE_USER.contains(status.getCode())
        || status.getCause() instanceof ConnectException) {
      return failure;
    }
    HttpClient http = endpoint.httpClient();
    // A member that has just lost its leader lets the first probe wait for a read.
    return reason(http, endpoint, "/readyz/linearizable_read", READYZ)
        .or(() -> reason(http, endpoint, HEALTH_WITHOUT_ALARMS, HEALTH))
        .map(reason ->
            "%s cannot serve: %s. %s".formatted(endpoint.address(), reason, nextStep(reason)))
        .or(() -> timeout(endpoint, status))
        .map(cause ->
            Status.UNAVAILABLE
                .withDescription("cannot log in, because " + cause)
                .withCause(new NotReadyException())
                .asRuntimeException())
        .orElse(failure);
  }

  private static Optional<String> timeout(Endpoint endpoint, Status status) {
    return status.getCode() == Status.Code.DEADLINE_EXCEEDED
        ? Optional.of(
            Timeouts.describe(endpoint.address(), endpoint.arguments()) + "; " + Timeouts.REMEDY)
        : Optional.empty();
  }

  static String nextStep(String reason) {
    if (reason.contains(HealthReasons.NO_OWN_DATA)) {
      return "DATA_LOST, unless that member is new. Delete nothing, pass another member in --endpoints, and see "
          + Runbook.DATA;
    }
    if (reason.contains(HealthReasons.EMPTY_VOTERS) || reason.contains(HealthReasons.NO_REPAIR)) {
      return "DATA_LOST: voters that the quorum needs have no usable data. Delete nothing, and see "
          + Runbook.DATA;
    }
    Matcher state = STATE.matcher(reason);
    return switch (state.lookingAt() ? state.group(1) : MemberStates.NO_QUORUM) {
      case MemberStates.NO_QUORUM, MemberStates.AWAITING_VOTERS ->
          "A login needs a quorum. Start the voters that are down; if their data is lost, see "
              + Runbook.QUORUM;
      case MemberStates.ELECTING ->
          "Enough voters respond, so retry; if this lasts, see " + Runbook.QUORUM;
      default -> "Pass another member in --endpoints, and see " + Runbook.MEMBER;
    };
  }

  private static Optional<String> reason(
      HttpClient http, Endpoint endpoint, String path, Pattern reason) {
    try {
      HttpRequest request = endpoint.request(path).build();
      Matcher found =
          reason.matcher(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
      return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The failure of the login is reported instead.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
