package io.replistore.raft.internal.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.raft.shaded.alipay.sofa.jraft.util.ThreadId;
import java.lang.reflect.Field;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** What an upgrade of the Raft implementation could take away unnoticed. */
class InternalsTest {
  @Test
  void fields_areAllThere() {
    Internals.FIELDS.forEach(
        (type, names) ->
            assertThat(Arrays.stream(type.getDeclaredFields()).map(Field::getName))
                .as(type.getSimpleName())
                .containsAll(names));
  }

  @Test
  void read_fieldThatIsNotThere_reportsWhatToDo() {
    assertThatThrownBy(() -> Internals.read(new ThreadId(this, (id, data, error) -> {}), "gone"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("no readable field gone in ThreadId")
        .hasMessageContaining("jraft-patches.md");
  }
}
