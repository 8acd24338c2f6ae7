package io.replistore.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code .ci/run} counts as a failure, and what it records. Maven is a stub. */
@EnabledOnOs(OS.LINUX)
class RunScriptIT {
  /** Reports one passed test for each module, and then runs {@code $TESTS} or {@code $BUILD}. */
  private static final String MAVEN =
      """
      [[ $* =~ -pl\\ ([^ ]+) ]] || { eval "${BUILD:-}"; exit; }
      module=${BASH_REMATCH[1]}
      report() {
        mkdir -p $module/target/$1-reports
        echo "<testsuite time=\\"7.5\\"><testcase name=\\"$3\\">$4</testcase></testsuite>" \\
          >"$module/target/$1-reports/TEST-io.$2.xml"
      }
      report surefire PutTest puts
      eval "${TESTS:-}"
      """;

  private ScriptRepository repository;

  @BeforeEach
  void createRepository(@TempDir Path directory) throws Exception {
    repository = new ScriptRepository(directory);
    repository.stub("mvnw", MAVEN);
    repository.write(
        ".ci/lib/programs.sh", "programs=; install_programs() { :; }; newer_etcd_path() { :; }");
    repository.write("build/releases.txt", "0.1.0 abcdef0\n");
    repository.write(
        "README.md",
        "```sh\n./mvnw -pl core demo # first\n./mvnw -pl core verify && ./mvnw -pl tools/cli verify\n```\n```sh\nfalse\n```\n");
    for (String module : new String[] {"core", "tools/cli"}) {
      repository.write(module + "/pom.xml", "");
      repository.write(module + "/src/test/PutTest.java", "@Tag(\"stress\")");
    }
  }

  @Test
  void run_allPass_testsEachModuleAndShowsTheSlowestClasses() throws Exception {
    assertThat(repository.run(".ci/run"))
        .contains("core is done", "tools/cli is done", "default: passed")
        .containsPattern("\\d+ +- +io.PutTest")
        .endsWith("4 passed, 0 failed\nexit 0");
  }

  @Test
  void run_readmeHasCommands_runsThoseOfTheFirstBlockAsPrinted() throws Exception {
    repository.shell(tests("echo $* >>target/calls") + ".ci/run");

    assertThat(repository.shell("head -n 2 target/calls"))
        .isEqualTo("-pl core demo\n-pl core verify");
  }

  @Test
  void run_testsThatTheDefaultJobOmits_runInTheirOwnJobs() throws Exception {
    // In one piece, the annotation would make the real job select this module.
    repository.write("core/src/test/ModelTest.java", "@Needs" + "ManySeeds");
    repository.write("store-examples/shop/pom.xml", "");
    repository.write("store-examples/shop/src/test/ShopIT.java", "");

    assertThat(repository.run(".ci/run")).doesNotContain("shop is done");
    assertThat(repository.run(".ci/run seeds examples"))
        .contains("seeds: core is done", "examples: store-examples/shop is done")
        .endsWith("2 passed, 0 failed\nexit 0");
  }

  @Test
  void run_demoOfTheReadmeFails_fails() throws Exception {
    assertThat(repository.run(tests("[ $3 != demo ]") + ".ci/run"))
        .contains("default: readme-1 has FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_examplesOfTheReleaseDoNotCompile_fails() throws Exception {
    repository.shell(
        "echo 'compile_released_programs() { task programs-of-0.1.0 false; }' >>.ci/lib/releases.sh");

    assertThat(repository.run(".ci/run"))
        .contains("programs-of-0.1.0 has FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_testIsSkipped_namesItAndFailsOnlyIfStrict() throws Exception {
    String skips = tests("report surefire ConsoleTest login '<skipped message=\"no browser\"/>'");
    String named = "stress: skipped ConsoleTest login: no browser";

    assertThat(repository.run(skips + ".ci/run stress")).contains(named).endsWith("exit 0");
    assertThat(repository.run(skips + ".ci/run --strict stress"))
        .contains(named)
        .endsWith("exit 1");
  }

  @Test
  void run_releaseIsNotInTheClone_namesItAndFailsOnlyIfStrict() throws Exception {
    assertThat(repository.run(".ci/run")).contains("not in this clone").endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict default")).endsWith("exit 1");
  }

  @Test
  void run_programIsMissing_failsOnlyIfStrict() throws Exception {
    repository.stub(".ci/windows", "exit 2");

    assertThat(repository.run(".ci/run windows")).contains("not tried").endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict windows")).endsWith("exit 1");
  }

  @Test
  void model_checkFails_fails() throws Exception {
    repository.write(".ci/lib/programs.sh", "install_model_checker() { :; }");
    repository.stub(".ci/model", "exit $CHECK");

    assertThat(repository.run("CHECK=0 .ci/run --strict model")).endsWith("exit 0");
    assertThat(repository.run("CHECK=1 .ci/run model"))
        .contains("model: FAILED")
        .endsWith("exit 1");
  }

  @Test
  void model_checkerIsMissing_failsOnlyIfStrict() throws Exception {
    repository.write(".ci/lib/programs.sh", "install_model_checker() { missing 'no Spin'; }");

    assertThat(repository.run(".ci/run model")).contains("model: no Spin").endsWith("exit 0");
    assertThat(repository.run(".ci/run --strict model")).endsWith("exit 1");
  }

  @Test
  void run_buildFails_fails() throws Exception {
    assertThat(repository.run("BUILD=false .ci/run"))
        .contains("default: FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_testsFailInTwoModules_listsThemWithTheRerunCommand() throws Exception {
    String fails =
        tests(
            """
            [ $module != core ] || report surefire 'LockTest$Fair-boot-4' waits '<failure/>'
            [ $module = core ] || report failsafe CliIT starts '<error/>'
            """);

    assertThat(repository.run(fails + ".ci/run stress"))
        .contains(
            "stress: FAILED",
            "stress: failed in core: LockTest waits",
            "stress: failed in tools/cli: CliIT starts",
            "./mvnw -pl core -am -Dtest=LockTest ",
            " -Dit.test=CliIT ")
        .doesNotContain("puts")
        .endsWith("2 passed, 2 failed\nexit 1");
  }

  @Test
  void run_logAndOutputLookLikeFailures_passes() throws Exception {
    String prints =
        tests(
            """
            echo '[ERROR] Tests run: 2, Failures: 1, Errors: 0, Skipped: 0'
            report surefire LogTest logs '<system-out><![CDATA[<failure/>]]></system-out>'
            """);

    assertThat(repository.run(prints + ".ci/run stress")).endsWith("4 passed, 0 failed\nexit 0");
  }

  @Test
  void run_forkCrashesAfterPassedTests_fails() throws Exception {
    assertThat(repository.run(tests("exit 1") + ".ci/run stress"))
        .contains("core has FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_taskIsKilled_fails() throws Exception {
    assertThat(repository.run(tests("[ $module != core ] || kill -9 $PPID") + ".ci/run stress"))
        .contains("stress: FAILED")
        .endsWith("exit 1");
  }

  @Test
  void lint_runsNoTest_failsOnlyIfTheBuildFails() throws Exception {
    assertThat(repository.run(".ci/run lint")).contains("lint: passed").endsWith("exit 0");
    assertThat(repository.run("BUILD=false .ci/run lint"))
        .contains("lint: FAILED")
        .endsWith("exit 1");
  }

  @Test
  void run_buildRunsNoTest_fails() throws Exception {
    repository.shell(".ci/run stress");
    repository.stub("mvnw", "echo 'Tests run: 1'");

    assertThat(repository.run(".ci/run stress")).contains("no test has run").endsWith("exit 1");
  }

  @Test
  void run_oneModuleRunsNoTest_fails() throws Exception {
    assertThat(
            repository.run(tests("[ $module != core ] || rm -r core/target/*-reports") + ".ci/run"))
        .contains("no test has run in core")
        .endsWith("exit 1");
  }

  @Test
  void run_treeChangesDuringAJob_theNextJobPackagesAgain() throws Exception {
    repository.shell(tests("touch edited") + "BUILD='echo >>target/builds' .ci/run default stress");

    assertThat(repository.shell("wc -l <target/builds")).isEqualTo("2");
  }

  @Test
  void run_twoJobs_packagesOnce() throws Exception {
    repository.shell("BUILD='echo >>target/builds' .ci/run default stress");

    assertThat(repository.shell("wc -l <target/builds")).isEqualTo("1");
  }

  @Test
  void strict_afterSeparateCommands_runsOnlyTheOtherJobs() throws Exception {
    reduceTheJobs();

    assertThat(repository.run(".ci/run stress")).contains("not yet passed on this tree: windows\n");
    repository.commit();
    assertThat(repository.run(".ci/run --strict"))
        .contains("== windows", "all jobs have passed")
        .doesNotContain("== stress")
        .endsWith("exit 0");
    assertThat(repository.run("rm -r target; .ci/run --strict"))
        .doesNotContain("== windows")
        .endsWith("exit 0");
    assertThat(repository.run("touch changed; .ci/run --strict"))
        .contains("== stress", "== windows");
  }

  @Test
  void strict_jobFailedOrWasIncompleteOnItsLastRun_runsItAgain() throws Exception {
    reduceTheJobs();
    repository.shell(".ci/run --strict");

    assertThat(repository.run("BUILD=false .ci/run stress; WINE=2 .ci/run windows"))
        .contains("not yet passed on this tree: stress windows\n");
    assertThat(repository.run("WINE=2 .ci/run --strict")).contains("== stress").endsWith("exit 1");
  }

  @Test
  void strict_treeChangesDuringAJob_fails() throws Exception {
    reduceTheJobs();

    assertThat(repository.run(tests("touch edited") + ".ci/run --strict"))
        .contains("stress: passed", "not yet passed on this tree: stress\n")
        .endsWith("exit 1");
    assertThat(repository.run("rm edited; .ci/run --strict")).contains("== stress");
  }

  @Test
  void run_unknownJob_runsNoJob() throws Exception {
    assertThat(repository.run(".ci/run stress jdk71"))
        .startsWith("unknown job jdk71")
        .endsWith("exit 2");
  }

  private void reduceTheJobs() throws Exception {
    repository.shell("sed -i 's/^all_jobs=.*/all_jobs=(stress windows)/' .ci/run");
    repository.stub(".ci/windows", "exit ${WINE:-0}");
  }

  /** The prefix of a command whose Maven runs {@code script} as the tests of each module. */
  private static String tests(String script) {
    return "TESTS='" + script.replace("'", "'\\''") + "' ";
  }
}
