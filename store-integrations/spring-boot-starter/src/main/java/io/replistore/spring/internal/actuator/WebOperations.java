package io.replistore.spring.internal.actuator;

import io.replistore.spring.ReplistoreEndpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The routes of a member, which can also transfer the Raft leadership. */
@EndpointWebExtension(endpoint = ReplistoreEndpoint.class)
public class WebOperations extends AdminExtension {
  private final ReplistoreEndpoint endpoint;

  public WebOperations(ReplistoreEndpoint endpoint, AdminAccess access) {
    super(access);
    this.endpoint = endpoint;
  }

  @WriteOperation
  public WebEndpointResponse<Map<String, Object>> transfer(@Nullable String leader) {
    return write(
        "transfer leadership to " + leader, () -> endpoint.transfer(required("leader", leader)));
  }

  static String required(String name, @Nullable String value) {
    if (value == null) {
      String reason = "the request body must be a JSON object with the field \"" + name + "\"";
      throw new InvalidEndpointRequestException(reason, reason);
    }
    return value;
  }

  /** Spring Boot allows one web extension per endpoint, and the application may have its own. */
  public static final class NoOtherExtension implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
      // An AOT build has all of our extensions, of which the start keeps one.
      List<String> own = List.of(beans.getBeanNamesForType(AdminExtension.class, true, false));
      return Stream.of(beans.getBeanNamesForType(Object.class, true, false))
          .filter(name -> !own.contains(name))
          .map(name -> beans.findAnnotationOnBean(name, EndpointWebExtension.class, false))
          .noneMatch(found ->
              found != null
                  && (found.endpoint() == ReplistoreEndpoint.class
                      || found.endpoint() == ClientEndpoint.class));
    }
  }
}
