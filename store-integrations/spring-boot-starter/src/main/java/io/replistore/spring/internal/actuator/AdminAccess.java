package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import java.security.Principal;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** What the endpoint's properties allow a principal to see and to do. */
public final class AdminAccess {
  static final String SHOW_VALUES = "management.endpoint.replistore.show-values";
  private static final String ROLES = "management.endpoint.replistore.roles";
  private static final String OPERATIONS = "management.endpoint.replistore.admin-operations";
  private static final String CONFIG_CHANGES = "management.endpoint.replistore.config-changes";

  private final ReplicatedStore store;
  private final Sanitizer sanitizer;
  private final Show showValues;
  private final Set<String> roles;
  private final boolean hasOperations;
  private final boolean hasConfigChanges;

  public AdminAccess(
      ReplicatedStore store,
      Environment environment,
      ObjectProvider<SanitizingFunction> functions) {
    Binder binder = Binder.get(environment);
    this.store = store;
    this.sanitizer = new Sanitizer(functions.orderedStream().toList());
    this.showValues = binder.bind(SHOW_VALUES, Show.class).orElse(Show.NEVER);
    this.roles = binder.bind(ROLES, Bindable.setOf(String.class)).orElse(Set.of());
    this.hasOperations = binder.bind(OPERATIONS, Boolean.class).orElse(false);
    this.hasConfigChanges = binder.bind(CONFIG_CHANGES, Boolean.class).orElse(false);
  }

  Caller caller(SecurityContext security, Optional<String> namespace) {
    ReplicatedStore scope = namespace.map(Bytes::utf8).map(store::namespace).orElse(store);
    String user = Optional.ofNullable(security.getPrincipal()).map(Principal::getName).orElse("");
    return new Caller(
        scope.kv(),
        scope.coordination().admin(o -> o.user(user)),
        new ValueMask(sanitizer, showValues.isShown(security, roles), namespace.orElse("")));
  }

  /** Only {@code admin-operations} permits an operation without {@code seen}. */
  void checkConditional(Parameters request) {
    if (!hasOperations && request.optional("seen").isEmpty()) {
      throw request.invalid("seen is missing");
    }
  }

  void checkEnabled(Route operation) {
    boolean isRepair = AdminOperations.REPAIRS.contains(operation);
    boolean isEnabled =
        (hasOperations && isRepair)
            || (hasConfigChanges && ConfigOperations.ROUTES.contains(operation));
    if (!isEnabled) {
      throw new Rejection(
          Rejection.FORBIDDEN,
          operation.path()
              + " is disabled; restrict the endpoint to operators, and set "
              + (isRepair ? OPERATIONS : CONFIG_CHANGES)
              + "=true");
    }
  }
}
