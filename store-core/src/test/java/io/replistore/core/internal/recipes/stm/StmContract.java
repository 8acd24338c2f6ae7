package io.replistore.core.internal.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.api.stm.Isolation;
import io.replistore.api.stm.StmCommit;
import io.replistore.api.stm.StmContext;
import io.replistore.api.stm.StmResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guarantees of transaction functions, on any store. */
public abstract class StmContract extends StmFixture {
  @Test
  void run_severalWrites_takeEffectInOneRevision() {
    put("/gone", "1");

    StmCommit done =
        stm.run(tx -> {
          tx.put("/a", "1");
          tx.put("/b", "2");
          tx.delete("/gone");
        });

    assertThat(done.attempts()).isEqualTo(1);
    assertThat(store.kv().get("/a").find().orElseThrow().modRevision()).isEqualTo(done.revision());
    assertThat(store.kv().get("/b").find().orElseThrow().modRevision()).isEqualTo(done.revision());
    assertThat(store.kv().get("/gone").exists()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void get_ownWrites_win(Isolation isolation) {
    put("/a", "old");
    List<Object> seen = new ArrayList<>();

    stm.run(
        o -> o.isolation(isolation),
        tx -> {
          seen.add(tx.get("/a").orElse("none"));
          tx.put("/a", "new");
          seen.add(tx.get("/a").orElse("none"));
          tx.delete("/a");
          seen.add(tx.get("/a").orElse("none"));
          tx.put("/a", "last");
          seen.add(tx.get("/a").orElse("none"));
        });

    assertThat(seen).containsExactly("old", "new", "none", "last");
    assertThat(value("/a")).isEqualTo("last");
  }

  @Test
  void call_returnsTheResultOfTheLastAttempt() {
    put("/a", "1");
    Runnable others = once(() -> put("/a", "2"));

    StmResult<String> result =
        stm.call(tx -> {
          String read = tx.get("/a").orElseThrow();
          others.run();
          tx.put("/b", read);
          return "saw " + read;
        });

    assertThat(result.value()).isEqualTo("saw 2");
    assertThat(result.attempts()).isEqualTo(2);
    assertThat(value("/b")).isEqualTo("2");
  }

  @Test
  void call_functionThatThrows_writesNothing() {
    Revision before = put("/a", "1");
    IOException thrown = new IOException("not today");

    assertThatThrownBy(() ->
            stm.run(tx -> {
              tx.put("/a", tx.get("/a").orElseThrow() + "!");
              throw thrown;
            }))
        .isSameAs(thrown);

    assertThat(store.kv().get("/a").find().orElseThrow().modRevision()).isEqualTo(before);
  }

  @Test
  void call_conflictInEveryAttempt_failsAtTheLimit() {
    put("/a", "0");
    List<Integer> runs = new ArrayList<>();

    assertThatThrownBy(() ->
            stm.run(
                o -> o.attemptsMax(3),
                tx -> {
                  runs.add(runs.size());
                  String read = tx.get("/a").orElseThrow();
                  put("/a", read + "x");
                  tx.put("/a", "mine");
                }))
        .isInstanceOfSatisfying(
            ConflictException.class, e -> assertThat(e.attempts()).isEqualTo(3));

    assertThat(runs).hasSize(3);
    assertThat(value("/a")).isEqualTo("0xxx");
  }

  @Test
  void readCommitted_keyChangedAfterItWasRead_stillCommits() {
    put("/a", "1");

    StmCommit done =
        stm.run(
            o -> o.isolation(Isolation.READ_COMMITTED),
            tx -> {
              String read = tx.get("/a").orElseThrow();
              put("/a", "lost");
              tx.put("/a", read + "2");
            });

    assertThat(done.attempts()).isEqualTo(1);
    assertThat(value("/a")).isEqualTo("12");
  }

  /**
   * The values of /a and /b that each attempt reads, when another client changes both in between.
   */
  private List<String> readsAround(Isolation isolation) {
    put("/a", "old");
    put("/b", "old");
    Runnable others =
        once(() -> store.txn().then(Op.put("/a", "new"), Op.put("/b", "new")).commit());
    List<String> seen = new ArrayList<>();
    stm.run(
        o -> o.isolation(isolation),
        tx -> {
          String a = tx.get("/a").orElseThrow();
          others.run();
          String b = tx.get("/b").orElseThrow();
          String again = tx.get("/a").orElseThrow();
          seen.add(a + " " + b + " " + again);
          tx.put("/c", a + b);
        });
    return seen;
  }

  @Test
  void readCommitted_changesBetweenReads_areSeen() {
    assertThat(readsAround(Isolation.READ_COMMITTED)).containsExactly("old new old");
    assertThat(value("/c")).isEqualTo("oldnew");
  }

  @Test
  void repeatableReads_changesBetweenReads_areSeenButDoNotTakeEffect() {
    assertThat(readsAround(Isolation.REPEATABLE_READS))
        .containsExactly("old new old", "new new new");
    assertThat(value("/c")).isEqualTo("newnew");
  }

  @ParameterizedTest
  @EnumSource(names = {"SERIALIZABLE", "SERIALIZABLE_SNAPSHOT"})
  void serializable_changesBetweenReads_areNotSeen(Isolation isolation) {
    assertThat(readsAround(isolation)).containsExactly("old old old", "new new new");
    assertThat(value("/c")).isEqualTo("newnew");
  }

  /**
   * The number of attempts of a function that reads /a and writes /b, while another client puts /b.
   */
  private int runsWithABlindWrite(Isolation isolation) {
    put("/a", "1");
    Runnable others = once(() -> put("/b", "theirs"));
    StmCommit done =
        stm.run(
            o -> o.isolation(isolation),
            tx -> {
              tx.get("/a");
              others.run();
              tx.put("/b", "mine");
            });
    assertThat(value("/b")).isEqualTo("mine");
    return done.attempts();
  }

  @Test
  void serializable_writtenKeyChanged_takesEffect() {
    assertThat(runsWithABlindWrite(Isolation.SERIALIZABLE)).isEqualTo(1);
  }

  @Test
  void snapshot_writtenKeyChanged_isRetried() {
    assertThat(runsWithABlindWrite(Isolation.SERIALIZABLE_SNAPSHOT)).isEqualTo(2);
  }

  @Test
  void snapshot_writesWithoutReads_commitDespiteConcurrentWrites() {
    StmCommit done =
        stm.run(tx -> {
          tx.put("/a", "mine");
          put("/a", "theirs");
        });

    assertThat(done.attempts()).isEqualTo(1);
    assertThat(value("/a")).isEqualTo("mine");
  }

  @ParameterizedTest
  @EnumSource(names = "READ_COMMITTED", mode = EnumSource.Mode.EXCLUDE)
  void keyThatDidNotExist_createdByOthers_isAConflict(Isolation isolation) {
    Runnable others = once(() -> put("/a", "theirs"));

    StmCommit done =
        stm.run(
            o -> o.isolation(isolation),
            tx -> {
              boolean exists = tx.get("/a").isPresent();
              others.run();
              tx.put("/b", "a " + exists);
            });

    assertThat(done.attempts()).isEqualTo(2);
    assertThat(value("/b")).isEqualTo("a true");
  }

  @Test
  void onlyReads_changedMeanwhile_areOfOneRevisionAndNotRepeated() {
    Revision base = put("/a", "1");

    StmResult<String> result =
        stm.call(tx -> {
          String a = tx.get("/a").orElseThrow();
          put("/a", "2");
          put("/b", "2");
          return a + tx.get("/b").orElse("-");
        });

    assertThat(result.value()).isEqualTo("1-");
    assertThat(result.attempts()).isEqualTo(1);
    assertThat(result.revision()).isEqualTo(base);
  }

  @Test
  void nothingReadOrWritten_reportsTheRevisionOfTheStore() {
    Revision newest = put("/a", "1");

    assertThat(stm.run(tx -> {}).revision()).isEqualTo(newest);
  }

  @Test
  void snapshotCompactedMeanwhile_isRetried() {
    put("/a", "1");
    put("/b", "1");
    Runnable others = once(() -> store.kv().compact(put("/b", "2"), o -> o.physically()));

    StmResult<String> result =
        stm.call(tx -> {
          String a = tx.get("/a").orElseThrow();
          others.run();
          return a + tx.get("/b").orElseThrow();
        });

    assertThat(result.value()).isEqualTo("12");
    assertThat(result.attempts()).isEqualTo(2);
  }

  @Test
  void stored_showsTheStoreAndNotOwnWrites() {
    Revision written = put("/a", "1");

    stm.run(tx -> {
      tx.put("/a", "2");
      assertThat(tx.modRevision(Bytes.utf8("/a"))).isEqualTo(written);
      assertThat(tx.stored(Bytes.utf8("/a")).orElseThrow().valueUtf8()).isEqualTo("1");
      assertThat(tx.modRevision(Bytes.utf8("/none"))).isEqualTo(Revision.ZERO);
    });
  }

  @Test
  void put_onALease_attachesTheKey() {
    Lease lease = store.leases().grant(LEASE_TTL);

    stm.run(tx -> tx.put(Bytes.utf8("/a"), Bytes.utf8("1"), o -> o.lease(lease.id())));

    assertThat(store.kv().get("/a").find().orElseThrow().lease()).isEqualTo(lease.id());
  }

  @Test
  void largeValues_changedByOthers_areReadAgain() {
    String large = "x".repeat(1 << 20);
    put("/a", large + "1");
    Runnable others = once(() -> put("/a", large + "2"));

    stm.run(tx -> {
      String read = tx.get("/a").orElseThrow();
      tx.get("/b");
      others.run();
      tx.put("/b", read.substring(large.length()));
    });

    assertThat(value("/b")).isEqualTo("2");
  }

  @Test
  void tooManyKeys_readOrWritten_areRejectedOnAccess() {
    List<Integer> touched = new ArrayList<>();

    assertThatThrownBy(() ->
            stm.run(tx -> {
              for (int i = 0; i < 200; i++) {
                tx.put("/k" + i / 2, "again");
                tx.get("/r" + i / 2);
                touched.add(i);
              }
            }))
        .isInstanceOfSatisfying(
            LimitExceededException.class,
            e -> {
              assertThat(e.limit()).isEqualTo("txnOpsMax");
              assertThat(e.actual()).isEqualTo(129);
              assertThat(e.maximum()).isEqualTo(128);
            });

    assertThat(touched).hasSize(128);
    assertThat(value("/k0")).isNull();
  }

  @Test
  void asManyKeysAsAllowed_takeEffect() {
    Runnable others = once(() -> put("/r5", "1"));
    StmCommit done =
        stm.run(tx -> {
          for (int i = 0; i < 64; i++) {
            tx.get("/r" + i);
            tx.put("/w" + i, "1");
          }
          others.run();
        });

    assertThat(done.attempts()).isEqualTo(2);
    assertThat(value("/w63")).isEqualTo("1");
  }

  @Test
  void context_afterItsFunctionReturned_isUnusable() {
    AtomicReference<StmContext> kept = new AtomicReference<>();
    stm.run(kept::set);

    assertThatThrownBy(() -> kept.get().get("/a")).isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> kept.get().put("/a", "1")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void badArguments_areRejected() {
    assertThatThrownBy(() -> stm.run(o -> o.attemptsMax(0), tx -> {}))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> stm.run(tx -> tx.put("", "1"))).isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() -> stm.run(tx -> tx.get(""))).isInstanceOf(EmptyKeyException.class);
  }

  @Test
  void getAll_showsOwnWritesAndTheRevisionOfTheFirstRead() {
    KeySpace<String, String> space = space(store, "/s/");
    List.of("a", "b", "c").forEach(key -> space.put(key, "old"));
    Runnable others = once(() -> space.put("b", "new"));
    List<String> seen = new ArrayList<>();

    stm.run(tx -> {
      tx.get("/first");
      others.run();
      tx.delete(space, "c");
      tx.put(space, "d", "own");
      seen.add(tx.getAll(space, List.of("d", "none", "c", "b", "a", "b")).toString());
    });

    assertThat(seen).containsExactly("{d=own, b=old, a=old}", "{d=own, b=new, a=old}");
  }

  @Test
  void getAll_snapshotCompactedMeanwhile_isRetried() {
    KeySpace<String, String> space = space(store, "/s/");
    Runnable others = once(() -> store.kv().compact(space.put("b", "2"), o -> o.physically()));

    StmResult<Map<String, String>> result =
        stm.call(tx -> {
          tx.get("/first");
          others.run();
          return tx.getAll(space, List.of("a", "b"));
        });

    assertThat(result.value()).isEqualTo(Map.of("b", "2"));
  }

  @Test
  void closedStore_isReportedAsClosed() {
    store.close();

    assertThatThrownBy(() -> stm.run(tx -> tx.put("/a", "1")))
        .isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> stm.run(tx -> tx.get("/a"))).isInstanceOf(StoreClosedException.class);
  }
}
