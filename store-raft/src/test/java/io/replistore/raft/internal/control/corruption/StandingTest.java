package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.io.jraft.DataMarks;
import org.junit.jupiter.api.Test;

class StandingTest {
  @Test
  void mayBeBestCopy_disputedDataOfUnknownOrigin_isTrueUntilASnapshotReplacesIt() {
    Standing upgraded = new Standing(new DataMarks() {});
    assertThat(upgraded.mayBeBestCopy()).isFalse();

    upgraded.setDisputed(true);
    assertThat(upgraded.mayBeBestCopy()).isTrue();

    upgraded.beforeCopy(100);
    assertThat(upgraded.mayBeBestCopy()).isFalse();
  }
}
