package io.replistore.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.CapturedOutput;
import io.replistore.core.NamedPorts;
import java.net.DatagramSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("sockets")
class ExamplesTest {
  @Test
  void backupExample_main_readsWhatItHasEncrypted() {
    assertThat(CapturedOutput.ofMain(BackupExample::main)).containsExactly("encrypted: 1 keys");
  }

  @Test
  void keySpaceExample_main_movesMoney() {
    assertThat(CapturedOutput.ofMain(KeySpaceExample::main))
        .containsExactly(
            "alice has 70", "bob has 30", "set: true", "set again: false", "the last: bob=31");
  }

  @Test
  void configExample_main_appliesOnlyValidValues() {
    assertThat(CapturedOutput.ofMain(ConfigExample::main))
        .containsExactly(
            "at first: Limits[rate=100, mode=fast]",
            "changed: Limits[rate=200, mode=slow]",
            "the configuration under /limits/ is not valid: rate must be positive",
            "in force: Limits[rate=200, mode=slow]",
            "rejected: rate must be positive");
  }

  @Test
  void registryExample_main_reportsJoinsAndLeaves() {
    assertThat(CapturedOutput.ofMain(RegistryExample::main))
        .containsExactly(
            "up: first at 10.0.0.1:8080",
            "up: second at 10.0.0.2:8080",
            "changed: first {zone=b}",
            "down: first",
            "up: first at 10.0.0.1:8080",
            "callable: 2",
            "down: first",
            "callable: 10.0.0.2:8080",
            "down: second"); // its lease ends with the store
  }

  @Test
  void topicExample_main_resumesAndReportsAGap() {
    assertThat(CapturedOutput.ofMain(TopicExample::main))
        .containsExactly(
            "[order 1]",
            "[order 2, order 3]",
            "missed messages up to revision 4",
            "[order 6, order 7, order 8]",
            "[order 9]");
  }

  @Test
  void leaderElectionExample_main_failsOver() {
    assertThat(CapturedOutput.ofMain(LeaderElectionExample::main))
        .containsExactly(
            "leader: none",
            "leader: node-a",
            "node-a takes over",
            "node-a bills /invoices/1: true",
            "leader: node-b",
            "node-a lost leadership: DELETED",
            "node-b takes over",
            "node-b bills /invoices/2: true",
            "node-a wakes up, may bill: false",
            "node-b lost leadership: STORE_CLOSED",
            "leader: none");
  }

  @Test
  void jobSchedulerExample_main_runsEachJobOnce() {
    assertThat(CapturedOutput.ofMain(JobSchedulerExample::main))
        .containsExactly(
            "a runs monday: true",
            "b runs monday: false",
            "a has lost the lock: DELETED",
            "b runs tuesday: true",
            "a wakes up, may write: false",
            "tuesday was run by b");
  }

  @Test
  void failoverExample_main_findsWhatWasWritten() {
    assertThat(CapturedOutput.ofMain(FailoverExample::main))
        .containsExactly("still there: 100", "caught up: 200");
  }

  @Test
  void workQueueExample_main_processesTheItemOfADeadWorker() {
    assertThat(CapturedOutput.ofMain(WorkQueueExample::main))
        .containsExactly(
            "first worker has order 1",
            "second worker has order 1",
            "left: 1",
            "second worker has order 2",
            "left: 0",
            "first worker wakes up, done: false",
            "bills: 2");
  }

  @Test
  void queueOrderExample_main_takesItemsByPriorityAndDueTime() {
    assertThat(CapturedOutput.ofMain(QueueOrderExample::main))
        .containsExactly(
            "by priority: [call back, clean up]", "today: []", "in a week: [first reminder]");
  }

  @Test
  void countersExample_main_countsOnceAndIssuesUniqueIds() {
    assertThat(CapturedOutput.ofMain(CountersExample::main))
        .containsExactly("sold, left: 1", "set: false", "here: 1, there: 11", "here: 2, there: 12");
  }

  @Test
  void sharingExample_main_limitsConcurrentHolders() {
    assertThat(CapturedOutput.ofMain(SharingExample::main))
        .containsExactly(
            "uploads: 2, one more: false",
            "uploads: 1, one more: true",
            "one reads, another one: true",
            "one reads, a writer: false",
            "one writes, a reader: false");
  }

  @Test
  void togetherExample_main_beginsAndEndsTogether() {
    assertThat(CapturedOutput.ofMain(TogetherExample::main))
        .containsExactly("before the release, left: 3", "all are loaded: true", "left: 0");
  }

  @Test
  void scalingExample_main_keepsThreeVotersWhileScaling(@TempDir Path directory) {
    try (DatagramSocket ports = NamedPorts.take(7420)) {
      assertThat(
              CapturedOutput.ofMain(
                  args -> ScalingExample.main(new String[] {directory.toString()})))
          .containsExactly(
              "four instances: [orders-0, orders-1, orders-2] vote",
              "one is gone: [orders-0, orders-2, orders-3] vote");
    }
  }

  @Test
  void membershipExample_main_movesTheClusterToAnotherMember(@TempDir Path directory) {
    try (DatagramSocket ports = NamedPorts.take(7410)) {
      assertThat(
              CapturedOutput.ofMain(
                  args -> MembershipExample.main(new String[] {directory.toString()})))
          .containsExactly(
              "at first: [node-a]", "added: [node-a, node-b]", "removed: [node-b]", "rate: 100");
    }
  }
}
