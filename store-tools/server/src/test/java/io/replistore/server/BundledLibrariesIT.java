package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.BundledJar;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BundledLibrariesIT {
  @Test
  void executable_declaresItsLibraries() throws IOException {
    BundledJar jar = BundledJar.verify(Path.of("target/store-server"));

    assertThat(jar.versions())
        .containsKeys("store-server", "rocksdbjni", "caffeine", "protobuf-java", "grpc-core");
    assertThat(jar.notice())
        .contains("RocksDB", "SOFAJRaft", "gRPC", "picocli", "jsdiff")
        .doesNotContain("Jackson");
  }
}
