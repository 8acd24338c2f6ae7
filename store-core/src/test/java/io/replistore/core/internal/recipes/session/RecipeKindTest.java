package io.replistore.core.internal.recipes.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecipeKindTest {
  private record Layout(String directory, boolean isHeld) {}

  /** Stored data and members of other releases depend on these. */
  private static Layout released(RecipeKind kind) {
    return switch (kind) {
      case SESSION -> new Layout("session", true);
      case LOCK -> new Layout("lock", true);
      case READ_WRITE_LOCK -> new Layout("rwlock", true);
      case SEMAPHORE -> new Layout("semaphore", true);
      case ELECTION -> new Layout("election", true);
      case PARTITIONS -> new Layout("partitions", true);
      case DOUBLE_BARRIER -> new Layout("double-barrier", true);
      case REGISTRY -> new Layout("registry", true);
      case QUEUE -> new Layout("queue", true);
      case PRIORITY_QUEUE -> new Layout("priority-queue", true);
      case DELAY_QUEUE -> new Layout("delay-queue", true);
      case BARRIER -> new Layout("barrier", false);
      case LATCH -> new Layout("latch", false);
      case COUNTER -> new Layout("counter", false);
      case SEQUENCE -> new Layout("sequence", false);
      case TOPIC -> new Layout("topic", false);
      case CONFIG -> new Layout("config", false);
      case CONFIG_HISTORY -> new Layout("config", false);
      case JOB -> new Layout("job", false);
      case JOB_INSTANCE -> new Layout("job-instance", false);
    };
  }

  @ParameterizedTest
  @EnumSource
  void keepsItsReleasedLayout(RecipeKind kind) {
    Layout layout = released(kind);
    Bytes key = kind.keys("n").key("k");
    String root = kind == RecipeKind.CONFIG_HISTORY ? "/coordination-history/" : "/coordination/";

    assertThat(key.utf8()).isEqualTo(root + layout.directory() + "/n/k");
    assertThat(RecipeKind.isHeld(key)).isEqualTo(layout.isHeld());
    assertThat(RecipeKind.isHeld(Bytes.utf8("/tenant").concat(key))).isEqualTo(layout.isHeld());
  }

  @Test
  void otherKeysAreNotHeld() {
    assertThat(RecipeKind.isHeld(Bytes.utf8("/coordination/locks/n/k"))).isFalse();
    assertThat(RecipeKind.isHeld(Bytes.utf8("/lock/n/k"))).isFalse();
  }

  @Test
  void escapesANameAndReadsItBack() {
    Bytes key = RecipeKind.LOCK.keys("a/b%2F").key("k");

    assertThat(key.utf8()).isEqualTo("/coordination/lock/a%2Fb%252F/k");
    assertThat(RecipeKind.LOCK.nameOf(key)).isEqualTo("a/b%2F");
  }
}
