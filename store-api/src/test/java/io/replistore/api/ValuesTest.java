package io.replistore.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.lease.LeaseId;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation in the API's value types. */
class ValuesTest {
  @Test
  void revision_negative_isRejected() {
    assertThatThrownBy(() -> Revision.of(-1))
        .isInstanceOfSatisfying(
            InvalidArgumentException.class,
            e -> {
              assertThat(e.name()).isEqualTo("revision");
              assertThat(e.actual()).isEqualTo("-1");
              assertThat(e.requirement()).isEqualTo("must not be negative");
            })
        .hasMessage("revision must not be negative: -1");
    assertThatThrownBy(() -> new Term(-1)).isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void revision_orderAndNext() {
    assertThat(Revision.of(0)).isSameAs(Revision.ZERO);
    assertThat(Revision.of(9).next()).isEqualTo(Revision.of(10));
    assertThat(Revision.of(9)).isLessThan(Revision.of(10)).hasToString("9");
  }

  @Test
  void leaseId_zero_isNone() {
    assertThat(LeaseId.of(0)).isSameAs(LeaseId.NONE);
    assertThat(LeaseId.NONE.isNone()).isTrue();
    assertThat(LeaseId.of(-1).isNone()).isFalse();
    assertThat(LeaseId.of(255)).hasToString("ff");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "a b", "a/b", "ü"})
  void memberId_illegalName_isRejectedWithTheName(String name) {
    assertThatThrownBy(() -> MemberId.of(name))
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.value()).isEqualTo(name));
  }

  @Test
  void memberId_length_isBounded() {
    assertThat(MemberId.of("a".repeat(64)).name()).hasSize(64);
    assertThatThrownBy(() -> MemberId.of("a".repeat(65)))
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void storeLimits_notPositive_areRejectedByName() {
    List<Function<Integer, StoreLimits>> settings =
        List.of(
            bad -> StoreLimits.builder().keyBytesMax(bad).build(),
            bad -> StoreLimits.builder().valueBytesMax(bad).build(),
            bad -> StoreLimits.builder().requestBytesMax(bad).build(),
            bad -> StoreLimits.builder().txnOpsMax(bad).build(),
            bad -> StoreLimits.builder().responseBytesMax(bad).build(),
            bad -> StoreLimits.builder().pageBytesMax(bad).build(),
            bad -> StoreLimits.builder().pageEntriesMax(bad).build(),
            bad -> StoreLimits.builder().leasesPerExpiryMax(bad).build(),
            bad -> StoreLimits.builder().waitingReadsMax(bad).build(),
            bad -> StoreLimits.builder().watchersMax(bad).build(),
            bad -> StoreLimits.builder().pendingRequestsMax(bad).build(),
            bad -> StoreLimits.builder().watcherBacklogEventsMax(bad).build());
    List<String> names =
        List.of(
            "keyBytesMax",
            "valueBytesMax",
            "requestBytesMax",
            "txnOpsMax",
            "responseBytesMax",
            "pageBytesMax",
            "pageEntriesMax",
            "leasesPerExpiryMax",
            "waitingReadsMax",
            "watchersMax",
            "pendingRequestsMax",
            "watcherBacklogEventsMax");
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      Function<Integer, StoreLimits> setting = settings.get(i);
      assertThat(setting.apply(1)).isNotNull();
      for (int bad : List.of(0, -1)) {
        assertThatThrownBy(() -> setting.apply(bad))
            .isInstanceOfSatisfying(
                InvalidConfigException.class,
                e -> {
                  assertThat(e.option()).isEqualTo(name);
                  assertThat(e.value()).isEqualTo(Integer.toString(bad));
                });
      }
    }
  }

  @Test
  void storeLimits_leaseTtls_mustBePositiveOrderedAndNotOverflow() {
    assertThatThrownBy(() -> StoreLimits.builder().leaseTtlMin(Duration.ZERO).build())
        .isInstanceOf(InvalidConfigException.class);
    assertThatThrownBy(() -> StoreLimits.builder().leaseTtlMin(Duration.ofMillis(-1)).build())
        .isInstanceOf(InvalidConfigException.class);
    assertThatThrownBy(() -> StoreLimits.builder().leaseTtlMax(Duration.ofMillis(1)).build())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("leaseTtlMin");
    assertThatThrownBy(
            () -> StoreLimits.builder().leaseTtlMax(Duration.ofSeconds(Long.MAX_VALUE)).build())
        .isInstanceOf(InvalidConfigException.class);
  }

  @Test
  void keyValue_withoutValue_keepsOtherFields() {
    KeyValue full =
        new KeyValue(
            Bytes.utf8("a"), Bytes.utf8("v"), Revision.of(2), Revision.of(3), 2, LeaseId.of(7));

    KeyValue bare = full.withoutValue();

    assertThat(bare.value()).isEqualTo(Bytes.empty());
    assertThat(bare.key()).isEqualTo(full.key());
    assertThat(bare.lease()).isEqualTo(full.lease());
    assertThat(bare.withoutValue()).isSameAs(bare);
  }

  @Test
  void storeLimits_toString_namesEachLimit() throws Exception {
    String text = StoreLimits.builder().keyBytesMax(7).build().toString();

    assertThat(text).startsWith("StoreLimits[keyBytesMax=7, ").contains("leaseTtlMin=PT1.5S");
    for (Field field : StoreLimits.class.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        assertThat(text).contains(field.getName() + "=");
      }
    }
  }
}
