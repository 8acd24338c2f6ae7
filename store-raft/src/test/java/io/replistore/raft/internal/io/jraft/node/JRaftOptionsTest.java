package io.replistore.raft.internal.io.jraft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory that a leader uses for lagging followers. */
class JRaftOptionsTest {
  private static final int LARGEST_REQUEST = 8 << 20;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void inFlightMessages_ofLargeRequests_takeNoMoreThanTheLogItself(int others) {
    int messages = JRaftOptions.inFlightMessages(64L << 20, LARGEST_REQUEST, others);

    assertThat(messages).isGreaterThan(1);
    assertThat((long) messages * others * LARGEST_REQUEST).isLessThanOrEqualTo(64L << 20);
  }
}
