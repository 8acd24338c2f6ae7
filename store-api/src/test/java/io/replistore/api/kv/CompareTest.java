package io.replistore.api.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import org.junit.jupiter.api.Test;

/** All overloads for keys and operands build the same condition. */
class CompareTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final KeyRange RANGE = KeyRange.single(KEY);

  @Test
  void key_asTextBytesOrRange_isTheSame() {
    assertThat(Compare.version(KEY).isEqualTo(1)).isEqualTo(Compare.version("k").isEqualTo(1));
    assertThat(Compare.version(RANGE).isEqualTo(1)).isEqualTo(Compare.version("k").isEqualTo(1));
    assertThat(Compare.createRevision(KEY).isLessThan(2))
        .isEqualTo(Compare.createRevision("k").isLessThan(2));
    assertThat(Compare.modRevision(KEY).isGreaterThan(2))
        .isEqualTo(Compare.modRevision("k").isGreaterThan(2));
    assertThat(Compare.lease(KEY).isNotEqualTo(7)).isEqualTo(Compare.lease("k").isNotEqualTo(7));
    assertThat(Compare.value(KEY).isEqualTo("v")).isEqualTo(Compare.value("k").isEqualTo("v"));
  }

  @Test
  void exists_comparesTheVersion() {
    assertThat(Compare.exists("k"))
        .isEqualTo(Compare.exists(KEY))
        .isEqualTo(Compare.exists(RANGE))
        .isEqualTo(Compare.version("k").isGreaterThan(0));
    assertThat(Compare.notExists("k"))
        .isEqualTo(Compare.notExists(KEY))
        .isEqualTo(Compare.notExists(RANGE))
        .isEqualTo(Compare.version("k").isEqualTo(0));
  }

  @Test
  void operand_asItsTypeOrNumber_isTheSame() {
    Revision five = Revision.of(5);
    Compare.NumberCompare mod = Compare.modRevision("k");

    assertThat(mod.isEqualTo(five)).isEqualTo(mod.isEqualTo(5));
    assertThat(mod.isNotEqualTo(five)).isEqualTo(mod.isNotEqualTo(5));
    assertThat(mod.isGreaterThan(five)).isEqualTo(mod.isGreaterThan(5));
    assertThat(mod.isLessThan(five)).isEqualTo(mod.isLessThan(5));
    assertThat(Compare.lease("k").isNotEqualTo(LeaseId.of(7)))
        .isEqualTo(Compare.lease("k").isNotEqualTo(7));
  }

  @Test
  void value_asTextOrBytes_isTheSame() {
    Bytes bytes = Bytes.utf8("v");
    Compare.ValueCompare value = Compare.value("k");

    assertThat(value.isNotEqualTo("v")).isEqualTo(value.isNotEqualTo(bytes));
    assertThat(value.isGreaterThan("v")).isEqualTo(value.isGreaterThan(bytes));
    assertThat(value.isLessThan("v")).isEqualTo(value.isLessThan(bytes));
  }
}
