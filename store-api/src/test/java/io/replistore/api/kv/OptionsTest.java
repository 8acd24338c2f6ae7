package io.replistore.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.kv.PutOptions.LeaseMode;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Validation of options, including those built directly through their constructors. */
class OptionsTest {
  private static final Duration LONGEST = Duration.ofDays(1);

  @Test
  void timeout_notPositiveOrTooLong_isRejected() {
    List<Consumer<Duration>> makers =
        List.of(
            PutOptions.DEFAULT::timeout,
            GetOptions.DEFAULT::timeout,
            RangeOptions.DEFAULT::timeout,
            DeleteOptions.DEFAULT::timeout,
            CompactOptions.DEFAULT::timeout,
            TxnOptions.DEFAULT::timeout,
            timeout -> new DeleteOptions(false, Optional.of(timeout)));
    for (Consumer<Duration> maker : makers) {
      maker.accept(LONGEST);
      maker.accept(Duration.ofNanos(1));
      for (Duration bad : List.of(Duration.ZERO, Duration.ofNanos(-1), LONGEST.plusNanos(1))) {
        assertThatThrownBy(() -> maker.accept(bad))
            .isInstanceOfSatisfying(
                InvalidDurationException.class,
                e -> {
                  assertThat(e.name()).isEqualTo("timeout");
                  assertThat(e.actual()).isEqualTo(bad);
                  assertThat(e.maximum()).isEqualTo(LONGEST);
                });
      }
    }
  }

  @Test
  void put_leaseWithoutAttaching_isRejected() {
    LeaseId lease = LeaseId.of(7);

    assertThatThrownBy(() ->
            new PutOptions(LeaseMode.DETACH, lease, false, Optional.empty(), Optional.empty()))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(
            () -> new PutOptions(LeaseMode.KEEP, lease, false, Optional.empty(), Optional.empty()))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() ->
            new PutOptions(
                LeaseMode.ATTACH, LeaseId.NONE, false, Optional.empty(), Optional.empty()))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void put_lease_choosesTheMode() {
    assertThat(PutOptions.DEFAULT.lease(LeaseId.of(7)).leaseMode()).isEqualTo(LeaseMode.ATTACH);
    assertThat(PutOptions.DEFAULT.lease(LeaseId.of(7)).lease(LeaseId.NONE))
        .isEqualTo(PutOptions.DEFAULT);
    assertThat(PutOptions.DEFAULT.lease(LeaseId.of(7)).keepLease().lease()).isEqualTo(LeaseId.NONE);
  }

  @Test
  void range_limitBelowOne_isRejected() {
    assertThat(RangeOptions.DEFAULT.limit(1).limit()).isEqualTo(1);
    for (long bad : List.of(0L, -1L, Long.MIN_VALUE)) {
      assertThatThrownBy(() -> RangeOptions.DEFAULT.limit(bad))
          .isInstanceOf(InvalidArgumentException.class)
          .hasMessage("limit must be at least 1: " + bad);
    }
  }

  @Test
  void range_setters_changeOneFieldEach() {
    RangeOptions options =
        RangeOptions.DEFAULT
            .atRevision(Revision.of(3))
            .notOlderThan(Revision.of(4))
            .serializable()
            .limit(5)
            .keysOnly()
            .sort(Sort.descending(Sort.Target.VERSION))
            .minModRevision(Revision.of(1))
            .maxModRevision(Revision.of(2))
            .minCreateRevision(Revision.of(3))
            .maxCreateRevision(Revision.of(4));

    assertThat(options)
        .isEqualTo(
            new RangeOptions(
                new GetOptions(
                    ReadConsistency.SERIALIZABLE,
                    Optional.of(Revision.of(3)),
                    Optional.of(Revision.of(4)),
                    Optional.empty()),
                new Sort(Sort.Target.VERSION, true),
                5,
                new RevisionFilter(
                    Optional.of(Revision.of(1)),
                    Optional.of(Revision.of(2)),
                    Optional.of(Revision.of(3)),
                    Optional.of(Revision.of(4))),
                RangeOptions.Projection.KEYS_ONLY));
  }

  @Test
  void watch_progressInterval_isPositiveBoundedAndRaised() {
    for (Duration bad :
        List.of(
            Duration.ZERO,
            Duration.ofMillis(-1),
            WatchOptions.PROGRESS_INTERVAL_MAX.plusNanos(1))) {
      assertThatThrownBy(() -> WatchOptions.DEFAULT.progressEvery(bad))
          .isInstanceOfSatisfying(
              InvalidDurationException.class, e -> assertThat(e.actual()).isEqualTo(bad));
    }
    assertThat(WatchOptions.DEFAULT.progressEvery(Duration.ofNanos(1)).progressInterval())
        .contains(WatchOptions.PROGRESS_INTERVAL_MIN);
  }

  @Test
  void put_emptyKey_isRejectedOnConstruction() {
    assertThatThrownBy(() -> Op.put("", "v")).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> Op.touch(Bytes.empty(), o -> o)).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> Op.get("")).isInstanceOf(EmptyKeyException.class);
  }

  @Test
  void txnRequest_lists_areCopies() {
    List<Op> ops = new ArrayList<>(List.of(Op.get("a")));
    TxnRequest request = new TxnRequest(List.of(), ops, List.of());
    ops.clear();

    assertThat(request.success()).hasSize(1);
  }

  @Test
  void compare_operators_matchTheirNames() {
    assertThat(Compare.Operator.EQUAL.holds(0)).isTrue();
    assertThat(Compare.Operator.EQUAL.holds(1)).isFalse();
    assertThat(Compare.Operator.NOT_EQUAL.holds(-1)).isTrue();
    assertThat(Compare.Operator.GREATER.holds(5)).isTrue();
    assertThat(Compare.Operator.GREATER.holds(0)).isFalse();
    assertThat(Compare.Operator.LESS.holds(-5)).isTrue();
    assertThat(Compare.Operator.LESS.holds(0)).isFalse();
  }
}
