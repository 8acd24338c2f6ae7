package io.replistore.spring.internal.actuator;

import java.security.Principal;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * This thread's servlet request. Spring Boot passes no headers to an operation, and a user only to
 * a POST that requires JSON. Uses reflection, because the Servlet API is optional.
 */
record CurrentRequest(Object request) {
  static Optional<CurrentRequest> find() {
    return Optional.ofNullable(RequestContextHolder.getRequestAttributes())
        .map(current -> current.resolveReference(RequestAttributes.REFERENCE_REQUEST))
        .map(CurrentRequest::new);
  }

  String method() {
    return String.valueOf(call("getMethod"));
  }

  @Nullable String header(String name) {
    return (String) call("getHeader", name);
  }

  /** Empty without a login. */
  String user() {
    return call("getUserPrincipal") instanceof Principal user ? user.getName() : "";
  }

  private @Nullable Object call(String name, Object... arguments) {
    Class<?> api =
        ClassUtils.resolveClassName(
            "jakarta.servlet.http.HttpServletRequest", request.getClass().getClassLoader());
    Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
    return ReflectionUtils.invokeMethod(ClassUtils.getMethod(api, name, types), request, arguments);
  }
}
