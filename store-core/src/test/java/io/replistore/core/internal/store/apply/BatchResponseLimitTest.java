package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchResponseLimitTest {
  private static final long MAX = OneMember.RESPONSE_BYTES_MAX;

  private static Command put(String key, Bytes value) {
    return new Command.Put(new Op.Put(Bytes.utf8(key), value, PutOptions.DEFAULT), 0);
  }

  /** Reads {@code all}, and changes {@code key}. */
  private static Command change(String key) {
    return new Command.Txn(
        new TxnRequest(
            List.of(), List.of(Op.put(key, "new"), Op.range(KeyRange.prefix("large"))), List.of()),
        10 * MAX,
        0);
  }

  @Test
  void apply_responsesTooLargeTogether_appliesAllWritesButOmitsSomeResponses() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      member.apply(put("large", Bytes.of(new byte[OneMember.RESPONSE_BYTES_MAX / 2])));
      List<Outcome> outcomes =
          member.apply(
              List.of(change("a"), change("b"), put("c", Bytes.empty()), deleteLarge()), true);

      assertThat(outcomes.get(0)).isInstanceOf(Outcome.Done.class);
      assertThat(outcomes.get(1))
          .isInstanceOfSatisfying(
              Outcome.ResponseLost.class,
              lost -> assertThat(lost.header().revision().value()).isEqualTo(4));
      assertThat(outcomes.get(2)).isInstanceOf(Outcome.Done.class);
      assertThat(outcomes.get(3)).isInstanceOf(Outcome.ResponseLost.class);
      assertThat(member.store.revision()).isEqualTo(6);
    }
  }

  private static Command deleteLarge() {
    return new Command.Delete(
        new Op.Delete(KeyRange.prefix("large"), DeleteOptions.DEFAULT.withPrevious()), MAX);
  }
}
