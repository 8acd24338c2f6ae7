package io.replistore.raft.internal.control.corruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.internal.common.notes.FakeNotes;
import org.junit.jupiter.api.Test;

class StandingTest {
  @Test
  void mayBeBestCopy_disputedDataOfUnknownOrigin_isTrueUntilASnapshotReplacesIt() {
    Standing upgraded = new Standing(new FakeNotes());
    assertThat(upgraded.mayBeBestCopy()).isFalse();

    upgraded.setDisputed(true);
    assertThat(upgraded.mayBeBestCopy()).isTrue();

    upgraded.beforeCopy(100);
    assertThat(upgraded.mayBeBestCopy()).isFalse();
  }
}
