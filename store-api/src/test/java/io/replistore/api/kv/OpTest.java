package io.replistore.api.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.EmptyKeyException;
import org.junit.jupiter.api.Test;

class OpTest {
  private static final Bytes KEY = Bytes.utf8("k");

  @Test
  void shortForms_equalLongFormsWithDefaults() {
    assertThat(Op.put("k", "v")).isEqualTo(Op.put(KEY, Bytes.utf8("v")));
    assertThat(Op.range(KeyRange.all())).isEqualTo(Op.range(KeyRange.all(), o -> o));
    assertThat(Op.delete("k")).isEqualTo(Op.delete(KEY));
    assertThat(Op.delete(KEY)).isEqualTo(Op.delete(KeyRange.single(KEY)));
    assertThat(Op.get("k")).isEqualTo(Op.range(KeyRange.single(KEY)));
  }

  /** Internally a null value means "keep the current value", which must not happen by accident. */
  @Test
  void put_nullValue_isRejected() {
    assertThatThrownBy(() -> Op.put(KEY, null)).isInstanceOf(NullPointerException.class);
  }

  @Test
  void putAndTouch_emptyKey_areRejected() {
    assertThatThrownBy(() -> Op.put("", "v")).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> Op.touch(Bytes.empty(), o -> o)).isInstanceOf(EmptyKeyException.class);
  }
}
