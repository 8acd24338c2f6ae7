package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kernel is shaded again exactly if the content of an input has changed. */
@Tag("reproducible")
class KernelCacheIT {
  private static final String KERNEL = "build/shaded-raft";
  private static final String PATCH = KERNEL + "/src/patches/accessors.edits";

  private Checkout checkout;

  @Test
  void package_shadesOnlyAfterAChange(@TempDir Path directory) throws Exception {
    checkout = Checkout.copyTo(directory);
    Path jar = build();
    FileTime shaded = Files.getLastModifiedTime(jar);
    String published = Files.readString(jar.resolveSibling("flattened-pom.xml"));

    edit(KERNEL + "/pom.xml", "<project ", "<project ");
    assertThat(Files.getLastModifiedTime(build()))
        .as("only a file time has changed")
        .isEqualTo(shaded);
    assertThat(content(jar)).contains("io/replistore/raft/shaded/netty/");
    assertThat(jar.resolveSibling("flattened-pom.xml")).hasContent(published);
    assertThat(published).doesNotContain("jraft-core");

    edit(PATCH, "Lock writeLock()", "Lock renamedByThePatch()");
    assertThat(content(build())).contains("renamedByThePatch");

    edit(KERNEL + "/pom.xml", "${shaded}.jctools<", "${shaded}.movedByThePom<");
    assertThat(content(build())).contains("shaded/movedByThePom/");

    edit("pom.xml", "<maven.compiler.release>25<", "<maven.compiler.release>99<");
    assertThatThrownBy(this::build).hasMessageContaining("release version 99 not supported");
    assertThatThrownBy(this::build)
        .as("a failed build leaves no kernel")
        .hasMessageContaining("99");
  }

  private Path build() throws Exception {
    checkout.maven(Map.of(), "-pl", KERNEL, "package");
    try (Stream<Path> files = Files.list(checkout.root().resolve(KERNEL + "/target"))) {
      return files
          .filter(file -> file.getFileName().toString().matches(".*(\\d|SNAPSHOT)\\.jar"))
          .findAny()
          .orElseThrow();
    }
  }

  /** Also turns the file's time back, as a switch to an older branch can. */
  private void edit(String name, String text, String replacement) throws IOException {
    Path file = checkout.root().resolve(name);
    assertThat(Files.readString(file)).contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
    if (!text.equals(replacement)) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));
    }
  }

  /** The jar is not compressed. */
  private static String content(Path jar) throws IOException {
    return Files.readString(jar, StandardCharsets.ISO_8859_1);
  }
}
