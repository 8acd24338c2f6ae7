package io.replistore.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackgroundReadingTest {
  private final ArrayDeque<Runnable> started = new ArrayDeque<>();
  private long nanos;
  private boolean isCurrent = true;
  private String stored = "1";
  private final BackgroundReading<Double> reading =
      new BackgroundReading<>(
          "test",
          () -> Double.valueOf(stored),
          new BackgroundReading.Context(started::add, () -> nanos, () -> isCurrent));

  @BeforeEach
  void readOnce() {
    assertThat(started).isEmpty();
    assertThat(scrapeAfter(0)).isNaN();
    started.remove().run();
    assertThat(scrapeAfter(0)).isOne();
    assertThat(started).isEmpty();
  }

  @Test
  void get_readingHangs_becomesUnknownAndStartsNoOther() {
    assertThat(scrapeAfter(60)).isOne();
    assertThat(scrapeAfter(BackgroundReading.TIMEOUT.toSeconds() + 1)).isNaN();
    assertThat(started).hasSize(1);
  }

  @Test
  void get_readingFails_isUnknownUntilOneSucceeds() {
    stored = "unreadable";
    assertThat(scrapeAfter(1)).isOne();
    started.remove().run();
    stored = "2";
    assertThat(scrapeAfter(1)).isNaN();
    started.remove().run();
    assertThat(scrapeAfter(0)).isEqualTo(2);
  }

  @Test
  void get_longAfterTheLastScrape_isUnknown() {
    assertThat(scrapeAfter(BackgroundReading.AGE_MAX.toSeconds() + 1)).isNaN();
  }

  @Test
  void get_storeIsNotCurrent_isUnknownAndReadsNothing() {
    isCurrent = false;
    assertThat(scrapeAfter(1)).isNaN();
    assertThat(started).isEmpty();
  }

  @Test
  void get_afterOneSlowReading_startsTheNextAsUsual() {
    readFor(10);
    assertThat(scrapeAfter(1)).isOne();
    assertThat(started).hasSize(1);
  }

  @Test
  void get_afterTwoSlowReadings_pausesLonger() {
    readFor(2);
    readFor(10);
    assertThat(scrapeAfter(39)).isOne();
    assertThat(started).isEmpty();
    assertThat(scrapeAfter(1)).isOne();
    assertThat(started).hasSize(1);
  }

  private void readFor(long seconds) {
    assertThat(scrapeAfter(1)).isOne();
    assertThat(scrapeAfter(seconds)).isOne();
    started.remove().run();
  }

  private double scrapeAfter(long seconds) {
    nanos += TimeUnit.SECONDS.toNanos(seconds);
    return reading.get(Double::doubleValue);
  }
}
