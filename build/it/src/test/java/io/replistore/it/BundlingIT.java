package io.replistore.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.BundledJar;
import io.replistore.core.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the kernels declare, and the checks that fail their build. */
class BundlingIT {
  private static final Path ROOT = Path.of(System.getProperty("it.root"));

  @TempDir Path temp;

  @Test
  void kernels_declareWhatTheyBundle_withOneNetty() throws IOException {
    BundledJar raft = kernel("consumer");
    BundledJar gateway = kernel("client");

    assertThat(raft.versions())
        .containsKeys("jraft-core", "disruptor", "protobuf-java", "netty-handler")
        .doesNotContainKeys("rocksdbjni", "slf4j-api", "jna", "asm");
    assertThat(gateway.versions())
        .containsKeys("grpc-core", "gson", "perfmark-api", "protobuf-java")
        .containsEntry("netty-codec-http2", raft.versions().get("netty-handler"))
        .doesNotContainKeys("slf4j-api", "jsr305");
    assertThat(raft.notice()).contains("SOFAJRaft").doesNotContain("gRPC");
    assertThat(gateway.notice()).contains("gRPC").doesNotContain("SOFAJRaft");
  }

  @Test
  void libraryOlderThanRequired_failsEitherKernel() {
    List<String> validate =
        List.of(
            Path.of(System.getProperty("it.maven"), "bin", "mvn").toString(),
            "-B",
            "--fail-at-end",
            "-Dmaven.repo.local=" + System.getProperty("it.local.repository"),
            "-Dgson.version=2.8.9",
            "-Ddisruptor.version=3.3.6",
            "--projects=build/shaded-raft,build/shaded-grpc",
            "validate");

    assertThatThrownBy(() -> Programs.run(validate, ROOT, Map.of()))
        .hasMessageContaining("upper bound dependencies error for com.google.code.gson:gson")
        .hasMessageContaining("upper bound dependencies error for com.lmax:disruptor");
  }

  @Test
  void foreignClass_fails() throws IOException {
    Path jar = jar("com/sun/jna/Native.class", "");

    assertThatThrownBy(() -> run("CheckRelocation", jar))
        .hasMessageContaining("outside io.replistore, such as com/sun/jna/Native.class");
  }

  @Test
  void libraryWithoutNotice_fails() throws IOException {
    Path jar = jar("empty", "");

    assertThatThrownBy(() -> describe("org.ow2.asm:asm:jar:6.0:compile:" + jar))
        .hasMessageContaining("bundled without a notice: [org.ow2.asm:asm:6.0]");
  }

  @Test
  void libraryInTwoVersions_declaresBoth() throws Exception {
    String directory = "META-INF/maven/org.jctools/jctools-core";
    Path jar =
        jar(
            directory + "/pom.properties",
            "groupId=org.jctools\nartifactId=jctools-core\nversion=1");

    Path archive = describe("org.jctools:jctools-core:jar:2:runtime:" + jar + " -- module jctools");

    try (ZipFile zip = new ZipFile(archive.toFile())) {
      assertThat(zip.stream().map(ZipEntry::getName))
          .contains(directory + "/pom.properties", directory + "-2/pom.properties");
    }
  }

  private static BundledJar kernel(String project) throws IOException {
    return BundledJar.verify(
        Programs.jars(project).stream()
            .filter(jar -> jar.getFileName().toString().contains("-kernel-"))
            .findFirst()
            .orElseThrow());
  }

  private Path jar(String entry, String content) throws IOException {
    Path jar = temp.resolve("a library.jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(entry));
      out.write(content.getBytes(UTF_8));
    }
    return jar;
  }

  private Path describe(String dependency) throws Exception {
    Path list = Files.writeString(temp.resolve("bundle.txt"), "   " + dependency);
    Path archive = temp.resolve("bundle.zip");
    run("DescribeBundle", ROOT, "io.replistore:example:1", list, archive);
    return archive;
  }

  private static void run(String tool, Object... arguments) throws Exception {
    List<String> command = Jdk.java("-XX:TieredStopAtLevel=1", "build/bundling/" + tool + ".java");
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    Programs.run(command, ROOT, Map.of());
  }
}
