package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code .ci/run} counts as a failure. Maven is a stub. */
@EnabledOnOs(OS.LINUX)
class RunScriptIT {
  private ScriptRepository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws Exception {
    repository = new ScriptRepository(directory);
    repository.stub("jdk17/bin/javac", "echo javac 17");
  }

  @Test
  void run_testIsSkipped_namesItAndFailsOnlyIfStrict() throws Exception {
    stubBuildThatSkips("no browser");
    String named = "stress: skipped ConsoleTest login: no browser";

    assertThat(repository.run(".ci/run stress")).contains(named).endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict stress")).contains(named).endsWith("exit 1");
  }

  @Test
  void strict_testIsForAnotherJdk_passes() throws Exception {
    stubBuildThatSkips("Disabled on JRE version: 17");

    assertThat(repository.run(".ci/run --strict stress")).endsWith("exit 0");
  }

  @Test
  void run_releaseIsNotInTheClone_namesItAndFailsOnlyIfStrict() throws Exception {
    repository.stub("mvnw", "echo '[INFO] Tests run: 1, Failures: 0, Errors: 0, Skipped: 0'");
    repository.stub(".ci/compatibility", "exit 0");

    assertThat(repository.run(".ci/run upgrades"))
        .contains("not in this clone", "1 passed, 0 failed")
        .endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict upgrades")).endsWith("exit 1");
  }

  @Test
  void run_testsOfAReleaseFail_fails() throws Exception {
    repository.stub(".ci/compatibility", "exit 1");

    assertThat(repository.run(".ci/run compatibility")).contains(": FAILED").endsWith("exit 1");
  }

  @Test
  void run_programIsMissing_failsOnlyIfStrict() throws Exception {
    repository.stub(".ci/windows", "exit 2");

    assertThat(repository.run(".ci/run windows")).contains("not tried").endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict windows")).endsWith("exit 1");
  }

  @Test
  void run_buildFails_fails() throws Exception {
    repository.stub("mvnw", "echo 'Tests run: 1'; exit 1");

    assertThat(repository.run(".ci/run stress")).contains("stress: FAILED").endsWith("exit 1");
  }

  @Test
  void run_testsFailInTwoModules_listsThemWithTheRerunCommand() throws Exception {
    repository.stub(
        "mvnw",
        """
        report() {
          mkdir -p "${1%/*}"
          echo "<testcase name=\\"passes\\"/><testcase name=\\"$2\\"> <$3/></testcase>" >"$1"
          touch -d '1 second' "$1"
          echo '[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0'
        }
        report 'core/target/surefire-reports/TEST-io.LockTest$Fair-boot-4.xml' waits failure
        [[ $* == *-Dmaven.test.failure.ignore=true* ]] || exit 1
        report tools/cli/target/failsafe-reports/TEST-io.CliIT.xml starts error
        """);

    assertThat(repository.run(".ci/run stress"))
        .contains(
            "stress: FAILED",
            "stress: failed in core: LockTest waits",
            "stress: failed in tools/cli: CliIT starts",
            "./mvnw -pl core,tools/cli -am -Dtest=LockTest ",
            " -Dit.test=CliIT ")
        .doesNotContain("passes")
        .endsWith("2 passed, 2 failed\nexit 1");
  }

  @Test
  void run_mavenIgnoresAForkThatTimedOut_fails() throws Exception {
    repository.stub("mvnw", "echo 'Tests run: 1'; echo '[ERROR] There was a timeout in the fork'");

    assertThat(repository.run(".ci/run stress")).contains("timed out").endsWith("exit 1");
  }

  @Test
  void lint_runsNoTest_failsOnlyIfTheBuildFails() throws Exception {
    repository.stub("mvnw", "exit ${BUILD_STATUS:-0}");

    assertThat(repository.run(".ci/run lint")).contains("lint: passed").endsWith("exit 0");
    assertThat(repository.run("BUILD_STATUS=1 .ci/run lint"))
        .contains("lint: FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_buildRunsNoTest_fails() throws Exception {
    repository.stub("mvnw", "echo 'BUILD SUCCESS'");

    assertThat(repository.run(".ci/run stress")).contains("stress: FAILED").endsWith("exit 1");
  }

  @Test
  void strict_singleJob_doesNotPermitARelease() throws Exception {
    repository.stub("mvnw", "echo 'Tests run: 1'");
    repository.commit();

    assertThat(repository.run(".ci/run --strict stress"))
        .contains("jdk17: not part of this run")
        .endsWith("exit 0");
    assertThat(repository.run("test -e target/strict-run")).isEqualTo("exit 1");
  }

  @Test
  void strict_allJobs_permitsAReleaseOnlyOfACleanCommitThatPassed() throws Exception {
    // The other jobs install programs.
    repository.shell("sed -i 's/^all_jobs=.*/all_jobs=(stress)/' .ci/run");
    repository.stub("mvnw", "echo 'Tests run: 1'; exit ${BUILD_STATUS:-0}");
    repository.commit();
    String permits = ".ci/run --strict; grep -sx $(git rev-parse HEAD) target/strict-run";

    assertThat(repository.run(permits)).endsWith("exit 0");
    assertThat(repository.run("BUILD_STATUS=1 " + permits)).contains("FAILED").endsWith("exit 2");
    assertThat(repository.run("touch uncommitted; " + permits))
        .contains("stress: passed")
        .endsWith("exit 2");
  }

  @Test
  void run_unknownJob_runsNoJob() throws Exception {
    assertThat(repository.run(".ci/run stress jdk71"))
        .startsWith("unknown job jdk71")
        .endsWith("exit 2");
  }

  private void stubBuildThatSkips(String reason) throws IOException {
    // The script reads only reports that are newer than its start, and file times are coarse.
    repository.stub(
        "mvnw",
        """
        mkdir -p target/surefire-reports
        cat >target/surefire-reports/TEST-ConsoleTest.xml <<END
          <testcase name="login" classname="ConsoleTest" time="0.0">
            <skipped message="%s"/>
          </testcase>
        END
        touch -d '1 second' target/surefire-reports/*
        echo '[WARNING] Tests run: 2, Failures: 0, Errors: 0, Skipped: 1'
        """
            .formatted(reason));
  }
}
