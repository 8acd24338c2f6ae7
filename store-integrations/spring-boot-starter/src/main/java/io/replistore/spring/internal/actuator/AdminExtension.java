package io.replistore.spring.internal.actuator;

import io.replistore.api.admin.Admin;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * Serves the admin API over HTTP. A failure is returned as {@code {"error": reason}}. Spring Boot
 * omits the reason from its own error responses, so all parameters are nullable text, and are
 * checked here.
 */
public abstract class AdminExtension {
  private static final Log log = Slf4jLog.of(Admin.class);

  private final AdminAccess access;

  AdminExtension(AdminAccess access) {
    this.access = access;
  }

  @ReadOperation
  public WebEndpointResponse<Map<String, Object>> view(
      SecurityContext security,
      @Selector String view,
      @Nullable String name,
      @Nullable String kind,
      @Nullable String revision,
      @Nullable String prefix,
      @Nullable String after,
      @Nullable String limit,
      @Nullable String namespace) {
    return respond(() -> {
      Route route = Route.find(AdminViews.ROUTES, view);
      Parameters request =
          new Parameters(route)
              .with("name", name)
              .with("kind", kind)
              .with("revision", revision)
              .with("prefix", prefix)
              .with("after", after)
              .with("limit", limit)
              .with("namespace", namespace);
      return handle(route, security, request);
    });
  }

  /**
   * Spring Boot requires a JSON content type here, which a cross-site form cannot send. The path
   * has two segments, because any single one may be the name of a member.
   */
  @WriteOperation
  public WebEndpointResponse<Map<String, Object>> operate(
      SecurityContext security,
      @Selector String subject,
      @Selector String action,
      @Nullable String name,
      @Nullable String kind,
      @Nullable String token,
      @Nullable String id,
      @Nullable String due,
      @Nullable String first,
      @Nullable String last,
      @Nullable String ids,
      @Nullable String revision,
      @Nullable String seen,
      @Nullable String put,
      @Nullable String delete,
      @Nullable String prefix,
      @Nullable String after,
      @Nullable String limit,
      @Nullable String namespace) {
    return post(
        subject + "/" + action,
        route -> {
          Parameters request =
              new Parameters(route)
                  .with("name", name)
                  .with("kind", kind)
                  .with("token", token)
                  .with("id", id)
                  .with("due", due)
                  .with("first", first)
                  .with("last", last)
                  .with("ids", ids)
                  .with("revision", revision)
                  .with("seen", seen)
                  .with("put", put)
                  .with("delete", delete)
                  .with("prefix", prefix)
                  .with("after", after)
                  .with("limit", limit)
                  .with("namespace", namespace);
          access.checkConditional(request);
          return handle(route, security, request);
        });
  }

  /** Receives the other content types, because it has only selectors. */
  @WriteOperation
  public WebEndpointResponse<Map<String, Object>> operateWithoutJson(
      @Selector String subject, @Selector String action) {
    return post(
        subject + "/" + action,
        route -> {
          throw new Rejection(
              Rejection.UNSUPPORTED_MEDIA_TYPE,
              "send Content-Type: application/json; " + route.usage());
        });
  }

  private WebEndpointResponse<Map<String, Object>> post(
      String path, Function<Route, Map<String, Object>> operation) {
    return write(path, () -> dispatch(path, operation));
  }

  Map<String, Object> dispatch(String path, Function<Route, Map<String, Object>> operation) {
    Route route = Route.find(AdminOperations.ROUTES, path);
    access.checkEnabled(route);
    return operation.apply(route);
  }

  /**
   * Every write passes here. One that is a servlet request is checked and logged; {@link
   * ReactiveWrites} covers WebFlux.
   */
  static WebEndpointResponse<Map<String, Object>> write(
      String description, Supplier<Map<String, Object>> operation) {
    CurrentRequest request = CurrentRequest.find().orElse(null);
    if (request == null) {
      return respond(operation);
    }
    int status = WebEndpointResponse.STATUS_INTERNAL_SERVER_ERROR;
    try {
      WebEndpointResponse<Map<String, Object>> response =
          CrossSiteCheck.rejects(request.method(), request::header)
              ? error(CrossSiteCheck.REASON, Rejection.FORBIDDEN)
              : respond(operation);
      status = response.getStatus();
      return response;
    } finally {
      logWrite(description, request.user(), status);
    }
  }

  static void logWrite(String description, String user, int status) {
    log.warn(
        "actuator write operation={} user={} status={}",
        MessageText.quoted(description),
        MessageText.quoted(user),
        status);
  }

  private Map<String, Object> handle(Route route, SecurityContext security, Parameters request) {
    try {
      return route.handler().apply(access.caller(security, request.optional("namespace")), request);
    } catch (NotPermittedException e) {
      throw new Rejection(Rejection.FORBIDDEN, StoreException.describe(e));
    }
  }

  private static WebEndpointResponse<Map<String, Object>> respond(
      Supplier<Map<String, Object>> operation) {
    try {
      return new WebEndpointResponse<>(operation.get());
    } catch (Rejection e) {
      return error(e.reason, e.status);
    } catch (InvalidEndpointRequestException e) {
      return error(String.valueOf(e.getReason()), WebEndpointResponse.STATUS_BAD_REQUEST);
    } catch (StoreException e) {
      return error(StoreException.describe(e), statusOf(e));
    }
  }

  private static WebEndpointResponse<Map<String, Object>> error(String reason, int status) {
    return new WebEndpointResponse<>(Map.of("error", reason), status);
  }

  private static int statusOf(StoreException failure) {
    if (failure instanceof GuardFailedException) {
      return Rejection.CONFLICT;
    }
    if (failure instanceof RequestException) {
      return WebEndpointResponse.STATUS_BAD_REQUEST;
    }
    return failure instanceof QuorumAtRiskException
        ? Rejection.CONFLICT
        : WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
  }
}
