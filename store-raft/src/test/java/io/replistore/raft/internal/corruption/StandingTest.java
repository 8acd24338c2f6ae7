package io.replistore.raft.internal.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StandingTest {
  @Test
  void mayBeBestCopy_disputedDataOfUnknownOrigin_isTrueUntilASnapshotReplacesIt() {
    Standing upgraded = new Standing(new Standing.Storage() {});
    assertThat(upgraded.mayBeBestCopy()).isFalse();

    upgraded.setDisputed(true);
    assertThat(upgraded.mayBeBestCopy()).isTrue();

    upgraded.beforeCopy(100);
    assertThat(upgraded.mayBeBestCopy()).isFalse();
  }
}
