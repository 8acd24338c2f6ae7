package io.replistore.spring.internal.actuator;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.spring.ReplistoreEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/**
 * Also adds and removes members, at {@code /actuator/replistore/NAME}, and finalizes an upgrade. A
 * separate class, so that applications that already expose the endpoint do not get these routes by
 * an upgrade.
 */
@EndpointWebExtension(endpoint = ReplistoreEndpoint.class)
public final class MembershipOperations extends WebOperations {
  /** A member that takes longer to catch up stays a learner, and the request can be repeated. */
  private static final Duration CATCH_UP = Duration.ofSeconds(30);

  private final Cluster cluster;

  public MembershipOperations(ReplistoreEndpoint endpoint, AdminAccess access, Cluster cluster) {
    super(endpoint, access);
    this.cluster = cluster;
  }

  @WriteOperation
  public WebEndpointResponse<Map<String, Object>> add(
      @Selector String member, @Nullable String address) {
    return change(
        "add member " + member + " at " + address,
        () -> {
          String at = required("address", address);
          return cluster.membership().add(MemberId.of(member), at, CATCH_UP);
        });
  }

  @DeleteOperation
  public WebEndpointResponse<Map<String, Object>> remove(@Selector String member) {
    return change(
        "remove member " + member, () -> cluster.membership().remove(MemberId.of(member)));
  }

  @Override
  Map<String, Object> dispatch(String path, Function<Route, Map<String, Object>> operation) {
    if (!path.equals("upgrade/finalize")) {
      return super.dispatch(path, operation);
    }
    cluster.finalizeUpgrade();
    return Map.of("finalized", true);
  }

  private static WebEndpointResponse<Map<String, Object>> change(
      String description, Supplier<List<Member>> change) {
    return write(
        description, () -> Map.of("members", change.get().stream().map(MemberView::of).toList()));
  }
}
