package io.replistore.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.history.LinearizationSearch.Timed;
import io.replistore.history.LinearizationSearch.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Uses an integer register with reads and writes. */
class LinearizationSearchTest {
  private static final long STEPS_MAX = 200_000;

  private record Access(boolean isWrite, int value) {}

  private static Timed<Access> write(int value, long call, long returned) {
    return new Timed<>(new Access(true, value), call, returned);
  }

  private static Timed<Access> read(int value, long call, long returned) {
    return new Timed<>(new Access(false, value), call, returned);
  }

  private static LinearizationSearch<Access, Integer> search(
      List<Timed<Access>> operations, long stepsMax) {
    return new LinearizationSearch<>(
        operations,
        (access, state) ->
            access.isWrite()
                ? Integer.valueOf(access.value())
                : access.value() == state ? state : null,
        0,
        stepsMax);
  }

  private static Verdict verdict(List<Timed<Access>> operations) {
    return search(operations, STEPS_MAX).search();
  }

  @Test
  void search_emptyHistory_isLinearizable() {
    assertThat(verdict(List.of())).isEqualTo(Verdict.LINEARIZABLE);
  }

  @Test
  void search_readAfterWrite_mustSeeIt() {
    assertThat(verdict(List.of(write(1, 0, 1), read(1, 2, 3)))).isEqualTo(Verdict.LINEARIZABLE);
    assertThat(verdict(List.of(write(1, 0, 1), read(0, 2, 3)))).isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void search_readDuringWrite_maySeeEither() {
    assertThat(verdict(List.of(write(1, 0, 9), read(0, 1, 2), read(1, 3, 4))))
        .isEqualTo(Verdict.LINEARIZABLE);
  }

  @Test
  void search_readsDuringWrite_mayNotGoBack() {
    assertThat(verdict(List.of(write(1, 0, 9), read(1, 1, 2), read(0, 3, 4))))
        .isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void search_writeWithoutResponse_mayTakeEffectLateOrNever() {
    Timed<Access> unknown = write(1, 0, Operation.NEVER);
    assertThat(verdict(List.of(unknown, read(0, 1, 2), read(1, 3, 4))))
        .isEqualTo(Verdict.LINEARIZABLE);
    assertThat(verdict(List.of(unknown, read(0, 1, 2)))).isEqualTo(Verdict.LINEARIZABLE);
    assertThat(verdict(List.of(unknown, read(1, 1, 2), read(0, 3, 4))))
        .isEqualTo(Verdict.NOT_LINEARIZABLE);
  }

  @Test
  void search_endsAtTheSameTime_callsComeFirst() {
    assertThat(verdict(List.of(write(1, 0, 5), read(0, 5, 6)))).isEqualTo(Verdict.LINEARIZABLE);
  }

  @Test
  void search_notLinearizable_reportsWhatCouldNotBePlaced() {
    Timed<Access> wrong = read(7, 4, 5);
    LinearizationSearch<Access, Integer> search =
        search(List.of(write(1, 0, 1), read(1, 2, 3), wrong, read(1, 6, 7)), STEPS_MAX);
    assertThat(search.search()).isEqualTo(Verdict.NOT_LINEARIZABLE);
    assertThat(search.stuck()).isEqualTo(wrong.operation());
  }

  @Test
  void search_tooManySteps_givesUp() {
    List<Timed<Access>> operations = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      operations.add(write(i, 0, 100));
    }
    operations.add(read(1000, 0, 100));
    assertThat(search(operations, 10_000).search()).isEqualTo(Verdict.GAVE_UP);
  }

  /** Generates operations that take effect at some moment between call and return. */
  @Test
  void search_realHistories_linearizable_untilOneReadIsStale() {
    for (int seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      List<Timed<Access>> operations = new ArrayList<>();
      int state = 0;
      int readLast = -1;
      for (int i = 0; i < 60; i++) {
        long effect = 10L * i;
        long call = effect - random.nextInt(40);
        long returned = effect + 1 + random.nextInt(40);
        if (random.nextBoolean()) {
          state = i + 1;
          operations.add(write(state, call, returned));
        } else {
          readLast = operations.size();
          operations.add(read(state, call, returned));
        }
      }
      assertThat(verdict(operations)).as("seed %s", seed).isEqualTo(Verdict.LINEARIZABLE);
      Timed<Access> read = operations.get(readLast);
      operations.set(readLast, read(-1, read.call(), read.returned()));
      assertThat(verdict(operations)).as("seed %s", seed).isNotEqualTo(Verdict.LINEARIZABLE);
    }
  }
}
