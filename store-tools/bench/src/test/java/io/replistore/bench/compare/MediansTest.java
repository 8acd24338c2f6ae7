package io.replistore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MediansTest {
  private static final Run ONE_CALLER = new Run(Workload.PUT, 1, Shape.USUAL);

  private static Measurement measured(Target target, double perSecond) {
    return new Measurement(target, ONE_CALLER, perSecond, 1, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  @Test
  void of_severalTargets_hasAColumnForEachWithTheMedianOfItsRounds() {
    Medians medians =
        Medians.of(
            List.of(
                measured(Target.ETCD, 10),
                measured(Target.THREE, 50),
                measured(Target.ETCD, 90),
                measured(Target.THREE, 70),
                measured(Target.ETCD, 20)),
            Figure.RATE);
    assertThat(medians.columns()).containsExactly(Target.ETCD.title(), Target.THREE.title());
    assertThat(medians.rows())
        .isEqualTo(
            Map.of("put, 1 client", Map.of(Target.ETCD.title(), 20.0, Target.THREE.title(), 60.0)));
  }

  @Test
  void of_oneTarget_hasAColumnForEachWorkload() {
    Medians medians = Medians.of(List.of(measured(Target.ONE, 5)), Figure.RATE);
    assertThat(medians.rows()).isEqualTo(Map.of("1 client", Map.of("put", 5.0)));
  }
}
