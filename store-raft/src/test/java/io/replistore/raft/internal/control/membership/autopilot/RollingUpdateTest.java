package io.replistore.raft.internal.control.membership.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.common.health.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolling updates that stop the next instance as soon as the new one is ready. */
class RollingUpdateTest {
  private static final Duration START = Duration.ofSeconds(20);
  private static final Duration HOUR = Duration.ofHours(1);

  private static List<String> names(String generation, int count) {
    return IntStream.range(0, count).mapToObj(i -> generation + "-" + i).toList();
  }

  private static Deployment running(int voters, int instances) {
    Deployment deployment = new Deployment(voters);
    names("a", instances).stream().skip(voters).forEach(name -> start(deployment, name));
    return deployment;
  }

  private static void start(Deployment deployment, String name) {
    deployment.start(name);
    deployment.awaitReady(name);
  }

  private static void stop(Deployment deployment, String name) {
    deployment.stop(name);
    assertThat(deployment.hasQuorum()).as("without %s, of %s", name, deployment.voters()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"3,3,true", "3,5,true", "5,5,true", "3,3,false", "3,5,false", "5,7,false"})
  void sameNames_withOrWithoutVolumes_keepsTheVoters(int voters, int size, boolean hasVolumes) {
    Deployment deployment = running(voters, size);
    for (String name : names("a", size)) {
      stop(deployment, name);
      if (!hasVolumes) {
        deployment.loseData(name);
      }
      deployment.pass(START);
      start(deployment, name);
    }

    assertThat(deployment.voters()).isEqualTo(names("a", voters));
  }

  @ParameterizedTest
  @CsvSource({"3,3,true", "3,5,true", "5,5,true", "3,3,false", "3,5,false", "5,5,false"})
  void newNames_twiceInARow_keepsTheQuorum(int voters, int size, boolean startsFirst) {
    Deployment deployment = running(voters, size);
    for (List<String> update : List.of(List.of("a", "c"), List.of("c", "b"))) {
      for (int i = 0; i < size; i++) {
        if (startsFirst) {
          start(deployment, update.get(1) + "-" + i);
        }
        stop(deployment, update.get(0) + "-" + i);
        if (!startsFirst) {
          start(deployment, update.get(1) + "-" + i);
        }
      }
    }
    deployment.pass(HOUR);

    assertThat(deployment.voters()).isEqualTo(names("b", voters));
  }

  @ParameterizedTest
  @CsvSource({"3,6", "5,8"})
  void scaleUpAndDown_keepsTheVoters(int voters, int size) {
    Deployment deployment = running(voters, size);
    deployment.pass(HOUR);
    names("a", size).stream().skip(voters).forEach(name -> stop(deployment, name));
    deployment.pass(HOUR);

    assertThat(deployment.voters()).isEqualTo(names("a", voters));
  }

  @ParameterizedTest
  @CsvSource({"3,3", "3,5", "5,5"})
  void orderedStart_ofTheWholeCluster_isNotBlocked(int voters, int size) {
    Deployment deployment = running(voters, size);
    names("a", size).forEach(deployment::stop);
    names("a", size).forEach(name -> start(deployment, name));

    assertThat(names("a", size)).allMatch(name -> deployment.state(name) == MemberState.SERVING);
  }

  @ParameterizedTest
  @CsvSource({"a-0", "b-0"})
  void badCertificate_haltsTheUpdateAtTheFirstInstance(String name) {
    Deployment deployment = running(3, 3);
    stop(deployment, "a-0");
    deployment.breakCertificate(name);
    deployment.start(name);
    deployment.pass(HOUR);

    assertThat(deployment.state(name).isReady()).isFalse();
    assertThat(deployment.hasQuorum()).isTrue();
  }
}
