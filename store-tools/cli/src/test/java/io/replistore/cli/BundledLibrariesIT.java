package io.replistore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.BundledJar;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BundledLibrariesIT {
  @Test
  void executable_declaresItsLibraries() throws IOException {
    BundledJar jar = BundledJar.verify(Path.of("target/replistore"));

    assertThat(jar.versions())
        .containsKeys("store-cli", "rocksdbjni", "caffeine", "protobuf-java", "picocli");
    assertThat(jar.notice()).contains("RocksDB", "SOFAJRaft", "Jackson").doesNotContain("gRPC");
  }
}
