package io.replistore.spring.internal.actuator;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;

class ReactiveWritesTest {
  private final ReactiveWrites filter =
      new ReactiveWrites(
          new PathMappedEndpoints("/ops", List.of()) {
            @Override
            public String getPath(EndpointId id) {
              return "/ops/store";
            }
          });

  @ParameterizedTest
  @CsvSource({
    "POST, /ops/store/upgrade/finalize, Origin, 403",
    "POST, /ops/st%6Fre;a=b/upgrade/finalize, Origin, 403",
    "POST, /ops/store, Origin, 403",
    "POST, /ops/store/upgrade/finalize, User-Agent, 200",
    "GET, /ops/store/locks, Origin, 200",
    "POST, /orders, Origin, 200"
  })
  void filter_rejectsOnlyCrossSiteWritesOfTheEndpoint(
      String method, String path, String header, int status) {
    var exchange =
        MockServerWebExchange.from(
            MockServerHttpRequest.method(HttpMethod.valueOf(method), URI.create(path))
                .header(header, "http://other.example"));
    filter
        .filter(
            exchange,
            passed -> Mono.fromRunnable(() -> passed.getResponse().setStatusCode(HttpStatus.OK)))
        .block();
    assertThat(exchange.getResponse().getStatusCode().value()).isEqualTo(status);
  }
}
