package io.replistore.core.internal.recipes.admin;

import static io.replistore.api.admin.LockKind.LOCK;
import static io.replistore.api.admin.QueueKind.FIFO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The contract in memory, and what needs a manual clock, a small quota or a restricted user. */
class AdminTest extends AdminContract {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration RESOLUTION = Duration.ofSeconds(10);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(ticker).limits(o.limits().toBuilder().quotaBytes(1 << 20).build()));
  private final Admin admin = store.coordination().admin();

  @Override
  protected ReplicatedStore store() {
    return store;
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void heldFor_excludesTheWait_untilTheAcquisitionIsCompacted() {
    HeldLock first = recipes().lock("a").lock(LONG);
    CompletableFuture<HeldLock> second = recipes().lock("a").lockAsync(FOREVER);
    ticker.advance(MINUTE);
    assertThat(heldFor()).isEqualTo(MINUTE);
    Revision waiting = store.kv().put("k", "").revision();
    first.close();
    assertThat(second).succeedsWithin(LONG);
    ticker.advance(MINUTE);
    Revision holding = store.kv().put("k", "").revision();

    assertThat(heldFor()).isEqualTo(MINUTE);
    store.kv().compact(waiting);
    assertThat(heldFor()).isEqualTo(MINUTE);
    store.kv().compact(holding);
    assertThat(heldFor()).isEqualTo(MINUTE.multipliedBy(2));
  }

  private Duration heldFor() {
    return admin.lock(LOCK, "a").orElseThrow().heldFor();
  }

  @Test
  void oldestAge_findsAStarvedPriority_andCountsDelaysFromTheirEnd() {
    recipes().queue("q").add("old");
    recipes().priorityQueue("q").add("starved", 9);
    recipes().delayQueue("q").add("due", MINUTE);
    assertThat(oldestAge(QueueKind.DELAY)).isZero();
    ticker.advance(MINUTE.multipliedBy(2));
    for (int i = 0; i < 100; i++) {
      recipes().queue("q").add("new");
      recipes().priorityQueue("q").add("urgent", i % 2);
    }

    assertThat(oldestAge(FIFO)).isCloseTo(MINUTE.multipliedBy(2), RESOLUTION);
    assertThat(oldestAge(QueueKind.PRIORITY)).isCloseTo(MINUTE.multipliedBy(2), RESOLUTION);
    assertThat(oldestAge(QueueKind.DELAY)).isEqualTo(MINUTE);
  }

  private Duration oldestAge(QueueKind kind) {
    return admin.queues(kind, o -> o).items().get(0).oldestAge();
  }

  @Test
  void pages_seekPastLargeRecipes() {
    IntStream.range(0, 200).forEach(i -> recipes().queue("large").add(""));
    IntStream.range(0, 100).forEach(i -> recipes().queue("small" + i).add(""));

    assertThat(admin.queues(FIFO, o -> o.limit(101)).items()).hasSize(101).doesNotHaveDuplicates();
  }

  @Test
  void repairs_workInAFullStore() {
    HeldLock held = recipes().lock("a").lock(LONG);
    withDeadLetters(recipes(), "1", "2");
    assertThatThrownBy(
            () -> IntStream.range(0, 10_000).forEach(i -> store.kv().put("fill" + i, "")))
        .isInstanceOf(NoSpaceException.class);

    assertThat(admin.redrive(FIFO, "q", deadIds().subList(0, 1))).isOne();
    assertThat(admin.discard(FIFO, "q", deadIds())).isOne();
    assertThat(admin.release(LOCK, "a", held.token())).isTrue();
  }

  private List<String> deadIds() {
    return admin.deadLetters(FIFO, "q", o -> o).items().stream().map(DeadItem::id).toList();
  }

  @Test
  void unreadableRecipes_areInNoPageAndNoCursor() {
    List.of("a", "b-secret", "c", "d-secret").forEach(name -> recipes().lock(name).lock(LONG));
    Admin limited =
        recipes().admin(o -> o.readable(keys -> !keys.start().utf8().contains("secret")));

    Page<LockStatus> page = limited.locks(LOCK, o -> o.limit(2));
    assertThat(page.items()).extracting(LockStatus::name).containsExactly("a", "c");
    assertThat(page.next()).isEmpty();
    assertThatThrownBy(() -> limited.lock(LOCK, "b-secret"))
        .isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> limited.claims(FIFO, "secret", o -> o))
        .isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> limited.deadLetters(FIFO, "secret", o -> o))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void repairs_withoutWriteAccess_changeNothing() {
    HeldLock held = recipes().lock("a").lock(LONG);
    withDeadLetters(recipes(), "1");
    Revision before = store.status().revision();

    for (Admin reader :
        List.of(
            store.readOnly().coordination().admin(),
            recipes().admin(o -> o.writable(keys -> false)))) {
      assertThat(reader.queues(FIFO, o -> o).items()).hasSize(1);
      assertThatThrownBy(() -> reader.release(LOCK, "a", held.token()))
          .isInstanceOf(NotPermittedException.class);
      assertThatThrownBy(() -> reader.redrive(FIFO, "q", deadIds()))
          .isInstanceOf(NotPermittedException.class);
      assertThatThrownBy(() -> reader.discard(FIFO, "q", deadIds()))
          .isInstanceOf(NotPermittedException.class);
    }
    assertThat(store.status().revision()).isEqualTo(before);
  }

  @Test
  void requestsAboveTheLimit_areRejected() {
    assertThatThrownBy(() -> admin.locks(LOCK, o -> o.limit(1_001)))
        .hasMessage("limit must be from 1 to 1000: 1001");
    assertThatThrownBy(() -> admin.discard(FIFO, "q", Collections.nCopies(1_001, "id")))
        .hasMessage("ids must be at most 1000 per call: 1001 IDs");
  }

  @Test
  void releasedHolder_freesItsKeyForReuse() {
    HeldLock stuck = recipes().lock("a").lock(LONG);
    Bytes key = queue("lock/a").get(0).key();
    admin.release(LOCK, "a", stuck.token());
    assertLost(stuck);

    HeldLock next = recipes().lock("a").lock(LONG);
    stuck.close();
    assertThat(queue("lock/a").get(0).key()).isEqualTo(key);
    assertThat(canWrite(next)).isTrue();
    assertLost(stuck);
  }

  @Test
  void problems_listLocksWithoutWaiters_alsoInNamespacesBehindMuchData() {
    try (ReplicatedStore large = InMemoryStore.create(o -> o.ticker(ticker))) {
      for (int i = 0; i < 7_000; i++) {
        large.kv().put("/a/" + i, "");
      }
      List<String> namespaces = List.of("/a", "/a/z/", "/teams/b/", "c:");
      namespaces.forEach(
          name -> large.namespace(Bytes.utf8(name)).coordination().lock("l").lock(LONG));
      assertThat(large.coordination().admin().problems())
          .map(Problem::kind)
          .containsExactly(Problem.Kind.UNCHECKED);
      ticker.advance(MINUTE.multipliedBy(2));

      assertThat(large.coordination().admin().problems())
          .filteredOn(problem -> problem.kind() == Problem.Kind.LOCK_STUCK)
          .map(Problem::namespace)
          .isEqualTo(namespaces);
      assertThat(large.cluster().health().isHealthy()).isTrue();
      Admin limited =
          large.coordination().admin(o -> o.readable(keys -> keys.start().utf8().startsWith("c:")));
      assertThat(limited.problems().toString()).contains("'c:'").doesNotContain("teams");
    }
  }

  @Test
  void problems_nameABlockedRecipe_butNotItsCause_andOnlyToItsReaders() {
    var _ =
        recipes()
            .election("planner")
            .worker(leadership -> {
              throw new IllegalStateException("hunter2");
            });
    await()
        .until(() -> {
          ticker.advance(Duration.ofSeconds(1));
          return admin.problems().toString().contains("planner");
        });

    assertThat(admin.problems()).map(Problem::code).contains("RECIPE_BLOCKED");
    assertThat(admin.problems().toString()).doesNotContain("hunter2");
    assertThat(recipes().admin(o -> o.readable(keys -> false)).problems().toString())
        .contains("RECIPE_BLOCKED")
        .doesNotContain("planner");
  }

  @Test
  void problems_warnOfUnownedPartitions_onlyAfterAHandoverWouldBeOver() {
    var unused =
        recipes()
            .schedule("j", Schedule.every(Duration.ofHours(1)), run -> {}, o -> o.partitions(1));
    ticker.advance(MINUTE.multipliedBy(2));
    List<KeyValue> keys =
        store.kv().range(KeyRange.prefix("/coordination/partitions/")).keyValues();
    unused.close();
    ticker.advance(MINUTE.multipliedBy(2));
    keys.stream()
        .filter(key -> key.key().utf8().contains("/member"))
        .forEach(key -> store.kv().put(key.key(), key.value()));

    assertThat(admin.problems())
        .map(one -> one.code() + " " + one.severity())
        .containsExactly("PARTITIONS_UNOWNED INFO");
    ticker.advance(MINUTE.multipliedBy(2));
    assertThat(admin.problems()).map(Problem::severity).containsExactly(Problem.Severity.WARNING);
  }

  @Test
  void problems_warnOfAnUnreadKey_onlyAfterADeploymentWouldBeOver() {
    var view = recipes().config("flags/", values -> values.integer("limit", 0));
    store.kv().put("flags/next", "on");
    await().until(() -> admin.problems().toString().contains("CONFIG_UNREAD"));
    assertThat(admin.problems()).map(Problem::severity).containsOnly(Problem.Severity.INFO);

    ticker.advance(MINUTE.multipliedBy(70));
    store.kv().put("flags/limit", "1");
    await().until(() -> view.value() == 1);
    assertThat(admin.problems())
        .map(problem -> problem.kind() + " " + problem.severity())
        .containsExactly("CONFIG_UNREAD WARNING", "CONFIG_CHANGED INFO");
  }

  @Test
  void problems_listARejectionInANamespace_andAChangeForAnHour() {
    store.kv().put("t/flags/limit", "many");
    var view =
        store
            .namespace("t/")
            .coordination()
            .config("flags/", values -> Integer.valueOf(values.text("limit", "0")));
    await().until(() -> view.rejected().isPresent());
    assertThat(admin.problems())
        .map(problem -> problem.kind() + " " + problem.severity())
        .containsExactly("CONFIG_REJECTED WARNING", "CONFIG_CHANGED INFO");
    ticker.advance(MINUTE.multipliedBy(70));
    assertThat(admin.problems()).map(Problem::kind).containsExactly(Problem.Kind.CONFIG_REJECTED);
  }

  @Test
  void problems_warnOfARemovedJobForADay_orWhileItHasCandidates() {
    var recipes = store.namespace("t/").coordination();
    var job = recipes.schedule("j", Schedule.every(Duration.ofHours(1)), run -> {});
    ticker.advance(MINUTE);
    assertThat(admin.problems()).isEmpty();
    job.close();
    ticker.advance(Duration.ofHours(2));
    assertThat(admin.problems()).map(Problem::severity).containsExactly(Problem.Severity.WARNING);
    ticker.advance(Duration.ofDays(1));
    assertThat(admin.problems()).map(Problem::severity).containsExactly(Problem.Severity.INFO);
    store.kv().put("t//coordination/election/job:j/1", "candidate");
    assertThat(admin.problems()).map(Problem::severity).containsExactly(Problem.Severity.WARNING);
  }
}
