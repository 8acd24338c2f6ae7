package io.replistore.raft.internal.control.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.control.bootstrap.BootstrapPolicy.Rule;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListeningTest {
  private static RaftStoreConfig.Builder at(String host) {
    return RaftStoreConfig.builder()
        .clusterName("c")
        .self("a", host + ":7400")
        .allowPlaintextOutsideLoopback()
        .dataDirectory(Path.of("unused"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "localhost", "127.0.0.2", "10.0.0.1", "[::1]", "a.example"})
  void of_anyAddress_hasTheSamePeriod(String host) {
    assertThat(Listening.of(at(host).build(), Rule.ALL).period()).isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void of_longElectionTimeout_listensLongerExceptOnLocalhost() {
    Duration timeout = Duration.ofSeconds(1);

    assertThat(Listening.of(at("10.0.0.1").electionTimeout(timeout).build(), Rule.ALL).period())
        .isEqualTo(Duration.ofSeconds(5));
    assertThat(Listening.of(at("127.0.0.1").electionTimeout(timeout).build(), Rule.ALL).period())
        .isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void of_podName_outlastsACachedLookupFailure() {
    assertThat(Listening.of(at("a.example").voters(3).build(), Rule.ALL).period())
        .isEqualTo(Duration.ofSeconds(12));
    assertThat(Listening.of(at("10.0.0.1").voters(3).build(), Rule.ALL).period())
        .isEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void of_plainPeersOnLocalhost_neverFailsARequest() {
    assertThat(Listening.of(at("127.0.0.1").build(), Rule.ALL).shortest()).isZero();
    assertThat(Listening.of(at("10.0.0.1").build(), Rule.ALL).shortest())
        .isEqualTo(Duration.ofSeconds(2));
  }
}
