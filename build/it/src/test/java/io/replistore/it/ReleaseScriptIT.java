package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code .ci/release} either completes or leaves the repository unchanged. Maven, gpg and the
 * strict run are stubs.
 */
@EnabledOnOs(OS.LINUX)
class ReleaseScriptIT {
  private static final String RELEASE = ".ci/release 1.2.3 https://git.test/replistore KEY";

  private static final String BUILD =
      """
      api=target/release/io/replistore/store-api/1.2.3
      mkdir -p $api store-tools/{cli,server}/target
      for file in $api/store-api-1.2.3{.pom,{,-sources,-javadoc,-testkit,-runnable}.jar}; do
        echo content | tee $file{,.asc,.md5,.sha1} >/dev/null
      done
      touch store-tools/cli/target/replistore store-tools/server/target/store-server
      """;

  private ScriptRepository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws Exception {
    repository = new ScriptRepository(directory);
    repository.write(
        "pom.xml",
        """
          <groupId>io.replistore</groupId>
          <artifactId>replistore</artifactId>
          <version>1.2.3-SNAPSHOT</version>
        """);
    repository.write("README.md", "implementation(\"io.replistore:store-api:1.2.3-SNAPSHOT\")\n");
    repository.write("CHANGELOG.md", "## 1.2.3 (unreleased)\n");
    repository.stub(".ci/run", "echo ran $*");
    repository.stub("bin/gpg", "true");
    repository.stub("mvnw", BUILD);
  }

  @Test
  void release_allStepsPass_tagsTheVersionAndBuildsTheBundle() throws Exception {
    repository.commit();

    assertThat(repository.run(RELEASE)).contains("ran --strict").endsWith("exit 0");

    assertThat(repository.shell("git describe --dirty")).isEqualTo("v1.2.3");
    assertThat(repository.shell("cat pom.xml *.md")).doesNotContain("SNAPSHOT", "unreleased");
    assertThat(repository.shell("\"$JAVA_HOME/bin/jar\" -tf target/release/*-bundle.zip"))
        .contains("store-api-1.2.3.jar.asc")
        .doesNotContain("testkit", "runnable");
    assertThat(repository.shell("ls target/release/downloads")).contains("runnable.jar");
  }

  @Test
  void release_placeholderUrl_isRejected() throws Exception {
    assertNothingIsReleased(".ci/release 1.2.3 https://example.org/replistore KEY", "placeholder");
  }

  @Test
  void release_strictRunFails_isRejected() throws Exception {
    repository.stub(".ci/run", "exit 1");

    assertNothingIsReleased(RELEASE, "--strict has not passed");
  }

  @Test
  void release_pageKeepsASnapshotVersion_isRejected() throws Exception {
    repository.write("guide.md", "Use version 1.2.3-SNAPSHOT.\n");

    assertNothingIsReleased(RELEASE, "guide.md:1");
  }

  @Test
  void release_signatureIsMissing_isRejected() throws Exception {
    repository.stub("mvnw", BUILD + "rm $api/*-sources.jar.asc");

    assertNothingIsReleased(RELEASE, "lacks store-api-1.2.3-sources.jar.asc");
  }

  @Test
  void release_tagCannotBeSigned_revertsTheCommit() throws Exception {
    repository.shell("git config tag.gpgSign true && git config gpg.program false");

    assertNothingIsReleased(RELEASE, "cannot commit and tag");
  }

  private void assertNothingIsReleased(String command, String reason) throws Exception {
    repository.commit();
    String state = "git rev-parse HEAD && git status --porcelain && git tag";
    String before = repository.shell(state);

    assertThat(repository.run(command)).contains("nothing was released", reason).endsWith("exit 2");

    assertThat(repository.shell(state)).isEqualTo(before);
    assertThat(repository.run("test -e target/release")).isEqualTo("exit 1");
  }
}
