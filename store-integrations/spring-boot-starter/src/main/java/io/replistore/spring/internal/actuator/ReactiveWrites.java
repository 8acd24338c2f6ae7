package io.replistore.spring.internal.actuator;

import java.nio.charset.StandardCharsets;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/**
 * Checks and logs the endpoint's writes under WebFlux, where an operation cannot see its request.
 * The filter has no order, so it follows Spring Security's and knows the user.
 */
public final class ReactiveWrites implements WebFilter {
  private final @Nullable PathPattern routes;

  public ReactiveWrites(@Nullable PathMappedEndpoints endpoints) {
    String path = endpoints == null ? null : endpoints.getPath(EndpointId.of("replistore"));
    routes = path == null ? null : PathPatternParser.defaultInstance.parse(path + "/**");
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    ServerHttpRequest request = exchange.getRequest();
    String method = request.getMethod().name();
    boolean isWrite = method.equals("POST") || method.equals("DELETE");
    if (!isWrite || routes == null || !routes.matches(request.getPath().pathWithinApplication())) {
      return chain.filter(exchange);
    }
    Mono<Void> write =
        Mono.defer(() ->
            CrossSiteCheck.rejects(method, request.getHeaders()::getFirst)
                ? reject(exchange.getResponse())
                : chain.filter(exchange));
    return exchange
        .getPrincipal()
        .map(Principal::getName)
        .defaultIfEmpty("")
        .flatMap(user ->
            write.doFinally(end ->
                AdminExtension.logWrite(
                    method + " " + request.getPath(), user, status(exchange.getResponse()))));
  }

  /** 0 if there is no response yet, after an exception or a disconnect. */
  private static int status(ServerHttpResponse response) {
    HttpStatusCode status = response.getStatusCode();
    return status != null && response.isCommitted() ? status.value() : 0;
  }

  private static Mono<Void> reject(ServerHttpResponse response) {
    response.setStatusCode(HttpStatus.FORBIDDEN);
    response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
    byte[] body =
        ("{\"error\":\"" + CrossSiteCheck.REASON + "\"}").getBytes(StandardCharsets.UTF_8);
    return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
  }
}
