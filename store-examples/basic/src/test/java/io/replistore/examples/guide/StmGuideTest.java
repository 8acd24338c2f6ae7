package io.replistore.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Fenced;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.core.testing.TestStore;
import io.replistore.examples.guide.StmGuide.Projects;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StmGuideTest {
  private static final Duration BEYOND_THE_SESSION = Duration.ofSeconds(16);

  @AutoClose private final TestStore test = TestStore.open();
  private final StmGuide a = new StmGuide(test.store());
  private final StmGuide b = new StmGuide(test.instance("b").store());

  private static Fenced lead(StmGuide instance) {
    return instance.store().coordination().lock("rebalancer").tryLock().orElseThrow();
  }

  private static Projects projects(StmGuide instance) {
    Coordination recipes = instance.store().namespace("/tenants/x/").coordination();
    return new Projects(
        recipes.stm(),
        recipes.keySpace("projects/", Codec.utf8(), Codec.utf8()),
        recipes.keySpace("names/", Codec.utf8(), Codec.utf8()));
  }

  private void assertUnknownOutcome(boolean isApplied, Runnable write) {
    if (isApplied) {
      test.loseNextResponse(KeyRange.prefix("/tenants/"));
    } else {
      test.loseNextWrite(KeyRange.prefix("/tenants/"));
    }
    assertThatThrownBy(write::run).isInstanceOf(IndeterminateException.class);
  }

  private List<String> stored() {
    ReplicatedStore tenants = b.store().namespace("/tenants/");
    return tenants.kv().stream(KeyRange.all()).map(e -> e.keyUtf8() + "=" + e.valueUtf8()).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void move_repeatedAfterAnUnknownOutcome_movesOnce(boolean isApplied) {
    a.shards("x").put("1", "data");
    Fenced leadership = lead(a);
    assertUnknownOutcome(isApplied, () -> a.move(leadership, "1", "x", "y"));

    a.move(leadership, "1", "x", "y");

    assertThat(stored()).containsExactly("y/shards/1=data");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void move_leaderCrashes_isRepeatedByItsSuccessor(boolean isApplied) {
    a.shards("x").put("1", "data");
    Fenced leadership = lead(a);
    assertUnknownOutcome(isApplied, () -> a.move(leadership, "1", "x", "y"));
    test.instance("a").crash();
    test.clock().advance(BEYOND_THE_SESSION);

    b.move(lead(b), "1", "x", "y");

    assertThat(stored()).containsExactly("y/shards/1=data");
  }

  @Test
  void move_ofAFormerLeader_isFenced() {
    a.shards("x").put("1", "data");
    Fenced former = lead(a);
    test.instance("a").disconnect();
    test.clock().advance(BEYOND_THE_SESSION);
    test.instance("a").reconnect();

    assertThatThrownBy(() -> a.move(former, "1", "x", "y"))
        .isInstanceOf(GuardFailedException.class);

    assertThat(stored()).containsExactly("x/shards/1=data");
  }

  @Test
  void move_targetHasTheId_overwritesNothing() {
    a.shards("x").put("1", "of x");
    a.shards("y").put("1", "of y");

    assertThatThrownBy(() -> a.move(lead(a), "1", "x", "y")).hasMessageContaining("exactly one");

    assertThat(stored()).containsExactly("x/shards/1=of x", "y/shards/1=of y");
  }

  @Test
  void setName_isUnique_andARenameFreesTheOldName() {
    assertThat(projects(a).setName("1", "shop")).isTrue();
    assertThat(projects(b).setName("2", "shop")).isFalse();
    assertThat(projects(a).setName("1", "store")).isTrue();
    assertThat(projects(b).setName("2", "shop")).isTrue();
    assertThat(projects(b).setName("2", "store")).isFalse();

    assertThat(stored())
        .containsExactly(
            "x/names/shop=2", "x/names/store=1", "x/projects/1=store", "x/projects/2=shop");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void setName_repeatedAfterAnUnknownOutcomeACrashAndAFailover_succeeds(boolean isApplied) {
    assertUnknownOutcome(isApplied, () -> projects(a).setName("1", "shop"));
    assertThat(projects(a).setName("1", "shop")).isTrue();
    assertUnknownOutcome(isApplied, () -> projects(a).setName("1", "store"));
    test.instance("a").crash();
    test.failover(Duration.ofSeconds(2));

    assertThat(projects(b).setName("1", "store")).isTrue();

    assertThat(stored()).containsExactly("x/names/store=1", "x/projects/1=store");
  }
}
