package io.replistore.core.internal.common.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RevisionAgesTest {
  private final ManualTicker ticker = new ManualTicker();

  private RevisionAges empty() {
    return new RevisionAges(ticker, () -> {});
  }

  @Test
  void aYearOfDailyRestarts_isSmall_neverEarly_andOnlySlightlyLate() {
    RevisionAges ages = empty();
    long minutes = Duration.ofDays(365).toMinutes();
    for (long revision = 1; revision <= minutes; revision++) {
      ticker.advance(Duration.ofMinutes(1));
      ages.record(revision);
      if (revision % (24 * 60) == 0) {
        byte[] exported = ages.export();
        ages = empty();
        ages.merge(exported);
      }
    }

    assertThat(ages.export().length).isLessThan(16 << 10);
    for (long age = 1; age < minutes; age += 1 + age / 7) {
      assertThat(minutes - ages.newestOlderThan(Duration.ofMinutes(age)))
          .isBetween(age, age + age / RevisionAges.RESOLUTION + 1);
    }
  }

  @Test
  void merge_takesTheHigherAge_andDoesNotCountTheTimeSinceTheExport() {
    RevisionAges leader = empty();
    leader.record(5);
    ticker.advance(Duration.ofHours(2));
    byte[] exported = leader.export();
    ticker.advance(Duration.ofDays(9));
    RevisionAges follower = empty();
    follower.record(3);
    follower.record(7);
    ticker.advance(Duration.ofHours(1));

    follower.merge(exported);

    assertThat(follower.newestOlderThan(Duration.ofHours(1))).isEqualTo(7);
    assertThat(follower.newestOlderThan(Duration.ofHours(2))).isEqualTo(5);
    assertThat(follower.newestOlderThan(Duration.ofHours(2).plusNanos(1))).isZero();
  }

  @Test
  void merge_unknownFormat_isIgnored() {
    RevisionAges source = empty();
    source.record(5);
    byte[] newer = source.export();
    newer[0]++;
    RevisionAges ages = empty();

    ages.merge(newer);
    ages.merge(new byte[0]);
    ages.merge(new byte[] {1, 2, 3});

    assertThat(ages.newestOlderThan(Duration.ZERO)).isZero();
  }

  @Test
  void ageOf_isThatOfTheNextSample_andZeroIfUnknown() {
    RevisionAges ages = empty();
    ages.record(5);
    ticker.advance(Duration.ofSeconds(3));
    ages.record(9);
    ticker.advance(Duration.ofSeconds(1));
    assertThat(LongStream.of(0, 2, 5, 6, 9, 10).map(revision -> ages.ageOf(revision).toSeconds()))
        .containsExactly(0L, 4L, 4L, 1L, 1L, 0L);
  }
}
