package io.replistore.spring;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Adds and removes members at {@code /actuator/replistore/NAME}. Separate from the endpoint, so
 * that applications that already expose it do not get these routes by an upgrade.
 */
@EndpointWebExtension(endpoint = ReplistoreEndpoint.class)
final class MembershipOperations {
  /** A member that takes longer to catch up stays a learner, and the request can be repeated. */
  private static final Duration CATCH_UP = Duration.ofSeconds(30);

  private static final int STATUS_CONFLICT = 409;

  private final Cluster cluster;

  MembershipOperations(Cluster cluster) {
    this.cluster = cluster;
  }

  @WriteOperation
  WebEndpointResponse<Map<String, Object>> add(@Selector String member, String address) {
    return respond(() -> cluster.membership().add(MemberId.of(member), address, CATCH_UP));
  }

  @DeleteOperation
  WebEndpointResponse<Map<String, Object>> remove(@Selector String member) {
    return respond(() -> cluster.membership().remove(MemberId.of(member)));
  }

  private static WebEndpointResponse<Map<String, Object>> respond(Supplier<List<Member>> change) {
    try {
      return new WebEndpointResponse<>(
          Map.of("members", change.get().stream().map(ReplistoreEndpoint::describe).toList()));
    } catch (StoreException e) {
      return new WebEndpointResponse<>(Map.of("error", StoreException.describe(e)), statusOf(e));
    }
  }

  private static int statusOf(StoreException failure) {
    if (failure instanceof RequestException) {
      return WebEndpointResponse.STATUS_BAD_REQUEST;
    }
    return failure instanceof QuorumAtRiskException
        ? STATUS_CONFLICT
        : WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
  }
}
