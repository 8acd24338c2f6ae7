package io.replistore.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The gateway returns the responses that etcd returned, including error texts; known differences
 * are counted.
 */
class GatewayConformanceTest {
  private static final Predicate<String> IN_SAMPLE = name -> name.endsWith("-1");

  /** The outcomes of the 2,300 steps in the first recording of each kind. */
  private static final Map<WireOutcome, Long> SAMPLE_OUTCOMES =
      Map.of(
          WireOutcome.SAME, 2291L,
          WireOutcome.SORT_ORDER_REJECTED, 3L,
          WireOutcome.OVERLAP_REJECTED, 2L,
          WireOutcome.OVERLAP_REJECTED_AND_COMPENSATED, 3L,
          WireOutcome.OTHER_TRACE_OF_OVERLAP, 1L);

  /** The outcomes of all 45,091 steps. */
  private static final Map<WireOutcome, Long> ALL_OUTCOMES =
      Map.of(
          WireOutcome.SAME, 44_995L,
          WireOutcome.OTHER_FAULT, 17L,
          WireOutcome.SORT_ORDER_REJECTED, 46L,
          WireOutcome.OVERLAP_REJECTED, 12L,
          WireOutcome.OVERLAP_REJECTED_AND_COMPENSATED, 17L,
          WireOutcome.OTHER_TRACE_OF_OVERLAP, 4L);

  @TestFactory
  @NeedsSockets
  Stream<DynamicTest> replay_firstRecordingOfEachKind_respondsLikeEtcd() {
    return replayAll(IN_SAMPLE, SAMPLE_OUTCOMES);
  }

  @TestFactory
  @NeedsSockets
  Stream<DynamicTest> replay_otherRecordings_respondsLikeEtcd() {
    Map<WireOutcome, Long> others = new EnumMap<>(ALL_OUTCOMES);
    SAMPLE_OUTCOMES.forEach((outcome, count) -> others.merge(outcome, -count, Long::sum));
    others.values().removeIf(count -> count == 0);
    return replayAll(IN_SAMPLE.negate(), others);
  }

  private static Stream<DynamicTest> replayAll(
      Predicate<String> selected, Map<WireOutcome, Long> expected) {
    Map<WireOutcome, Long> counts = new EnumMap<>(WireOutcome.class);
    Consumer<WireOutcome> count = outcome -> counts.merge(outcome, 1L, Long::sum);
    return Stream.concat(
        Transcript.names().stream()
            .filter(selected)
            .map(name -> dynamicTest(name, () -> replay(name).forEach(count))),
        Stream.of(
            dynamicTest(
                "no step is left out, and no more of them differ",
                () -> assertThat(counts).isEqualTo(expected))));
  }

  private static List<WireOutcome> replay(String name) {
    Transcript transcript = Transcript.load(name);
    // Some leases have a TTL of 2 s. With a stopped clock, none expires.
    try (ReplicatedStore store =
            InMemoryStore.create(o -> o.limits(transcript.limits()).ticker(new ManualTicker()));
        EtcdGateway gateway =
            EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build())) {
      ManagedChannel channel =
          NettyChannelBuilder.forAddress(gateway.addresses().get(0))
              .usePlaintext()
              .directExecutor()
              .build();
      try {
        return new WireReplayer(transcript, channel, store).replay();
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
