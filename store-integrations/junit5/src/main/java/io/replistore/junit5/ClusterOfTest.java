package io.replistore.junit5;

import io.replistore.core.internal.common.util.FailedAssertions;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestClusterOptions;
import io.replistore.raft.testing.TestMember;
import java.util.function.UnaryOperator;

/** The cluster of a test; a separate class, so that the others load without store-raft. */
final class ClusterOfTest implements TestObject {
  private final FailedAssertions assertions = new FailedAssertions();
  private final TestCluster cluster;

  ClusterOfTest(UnaryOperator<TestClusterOptions> options) {
    this.cluster = assertions.whileOpening(() -> TestCluster.open(options));
  }

  TestCluster get() {
    return cluster;
  }

  /** The state of each member, and the content of each running one. */
  @Override
  public String report() {
    StringBuilder text = new StringBuilder();
    for (TestMember member : cluster.members()) {
      text.append("member ").append(member.name());
      if (!member.isUp()) {
        text.append(" is down\n");
      } else if (member.isPaused()) {
        text.append(" is paused\n");
      } else {
        text.append('\n').append(StoreReport.of(member.store()));
      }
    }
    return text.toString();
  }

  @Override
  public void throwFailedAssertion() {
    assertions.throwFirst();
  }

  @Override
  public void close() {
    cluster.close();
    throwFailedAssertion();
  }
}
