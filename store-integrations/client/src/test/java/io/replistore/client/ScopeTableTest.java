package io.replistore.client;

import static io.replistore.client.ScopeTableTest.Effect.ERASES;
import static io.replistore.client.ScopeTableTest.Effect.FENCES;
import static io.replistore.client.ScopeTableTest.Effect.READS;
import static io.replistore.client.ScopeTableTest.Effect.WATCHES;
import static io.replistore.client.ScopeTableTest.Effect.WRITES;
import static io.replistore.client.ScopeTrial.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.Leases;
import io.replistore.api.stm.StmContext;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Calls every method that takes a key, a range, a key space or a guard, in every kind of scope. The
 * key {@code s/k} exists at each level of nesting, and a call must reach only that of its scope.
 *
 * <p>A row covers all overloads of its methods, whose arguments {@link ScopeTrial#argument}
 * supplies.
 */
class ScopeTableTest {
  enum Scope {
    ROOT("", store -> store),
    NAMESPACE("/a/", store -> store.namespace("/a/")),
    NESTED("/a/b/", store -> store.namespace("/a/").namespace("b/")),
    READ_ONLY("", ReplicatedStore::readOnly),
    READ_ONLY_NESTED("/a/b/", store -> store.namespace("/a/").readOnly().namespace("b/"));

    final String prefix;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    final UnaryOperator<ReplicatedStore> of;

    Scope(String prefix, UnaryOperator<ReplicatedStore> of) {
      this.prefix = prefix;
      this.of = of;
    }
  }

  enum Effect {
    /** Returns the scope's value, and changes nothing. */
    READS,
    /** Reports the next change of the scope's key. */
    WATCHES,
    /** Changes the scope's key, unless the scope is read-only. */
    WRITES,
    /** Writes like that while a lock of another namespace is held, and not afterwards. */
    FENCES,
    /** Changes only what a recipe stores, unless the scope is read-only. */
    ERASES
  }

  /** Applies the call, which is the second argument, to an object of the row's type. */
  interface Use extends BiFunction<ScopeTrial, UnaryOperator<Object>, Object> {}

  /**
   * A row of the table.
   *
   * @param key the argument for the key or the prefix
   * @param shows a pattern that the result of a read must contain
   */
  record Row(Class<?> type, String names, Effect effect, String key, Use use, String shows) {
    Row shows(String pattern) {
      return new Row(type, names, effect, key, use, pattern);
    }

    Stream<Method> methods() {
      return methodsOf(type).filter(m -> List.of(names.split(" ")).contains(m.getName()));
    }
  }

  private static Row row(Class<?> type, String names, Effect effect, String key, Use use) {
    return new Row(type, names, effect, key, use, "own");
  }

  private static Row row(Class<?> type, String names, Effect effect, String key) {
    return row(type, names, effect, key, (t, call) -> call.apply(t.receiver(type)));
  }

  private static final Use IN_STM =
      (t, call) -> t.store.coordination().stm().call(tx -> text(call.apply(tx))).value();
  private static final Use IN_EDIT =
      (t, call) ->
          t.config().change(edit -> assertThat(call.apply(edit.put("k", "new"))).isSameAs(edit));

  private static final List<Row> TABLE =
      List.of(
          row(
              ReplicatedStore.class,
              "namespace",
              READS,
              "s/",
              (t, call) -> ((ReplicatedStore) call.apply(t.store)).kv().get("k")),
          row(KeyValueStore.class, "get range stream", READS, "s/k"),
          row(KeyValueStore.class, "put touch delete deleteInSteps", WRITES, "s/k"),
          row(AsyncKeyValueStore.class, "get range", READS, "s/k"),
          row(AsyncKeyValueStore.class, "put touch delete", WRITES, "s/k"),
          row(
              Txn.class,
              "when",
              FENCES,
              "s/k",
              (t, call) -> ((Txn) call.apply(t.store.txn())).then(t.put()).commit()),
          row(
              Txn.class,
              "then",
              WRITES,
              "s/k",
              (t, call) -> ((Txn) call.apply(t.store.txn())).commit()),
          row(
              Txn.class,
              "orElse",
              WRITES,
              "s/k",
              (t, call) ->
                  ((Txn) call.apply(t.store.txn().when(Compare.value("s/k").isNotEqualTo("own"))))
                      .commit()),
          row(AsyncStore.class, "txn", FENCES, "s/k"),
          row(Leases.class, "revoke", WRITES, "s/k"),
          row(AsyncLeases.class, "revoke", WRITES, "s/k"),
          row(Watches.class, "key prefix watch snapshotAndWatch pull", WATCHES, "s/k"),
          row(Watches.class, "view", READS, "s/k"),
          row(LiveView.class, "get", READS, "s/k"),
          row(ViewSnapshot.class, "get floor ceiling stream", READS, "s/k"),
          row(ViewSnapshot.class, "lower", READS, "t"),
          row(ViewSnapshot.class, "higher", READS, "s"),
          row(Coordination.class, "keySpace config", READS, "s/"),
          row(Coordination.class, "ephemeralKey", WRITES, "s/n"),
          row(KeySpace.class, "get entries stream view", READS, "k"),
          row(KeySpace.class, "entriesAfter", READS, "a"),
          row(KeySpace.class, "keyOf", READS, "k").shows("^s/k$"),
          row(KeySpace.class, "put update compareAndSet delete compareAndDelete", WRITES, "k"),
          row(KeySpace.class, "putIfAbsent", WRITES, "n"),
          row(KeySpace.class, "watch pull", WATCHES, "k"),
          row(KeySpaceView.class, "get", READS, "k"),
          row(StmContext.class, "get getAll stored", READS, "s/k", IN_STM),
          row(
                  StmContext.class,
                  "modRevision",
                  READS,
                  "s/k",
                  (t, call) -> IN_STM.apply(t, tx -> call.apply(tx).equals(t.current)))
              .shows("true"),
          row(StmContext.class, "put delete", WRITES, "s/k", IN_STM),
          row(
              StmContext.class,
              "when",
              FENCES,
              "s/k",
              (t, call) ->
                  IN_STM.apply(
                      t,
                      tx -> {
                        ((StmContext) tx).put("s/k", "new");
                        return call.apply(tx);
                      })),
          row(ConfigEdit.class, "put delete", WRITES, "k", IN_EDIT),
          row(ConfigEdit.class, "when", FENCES, "k", IN_EDIT),
          row(Admin.class, "values settings history", READS, "s/"),
          row(Admin.class, "usage", READS, "s/k").shows("^\\[\\[s/k, 1, "),
          row(Admin.class, "change revert", WRITES, "s/"),
          row(
                  Admin.class,
                  "eraseHistory",
                  ERASES,
                  "s/",
                  (t, call) -> {
                    Admin admin = t.store.coordination().admin();
                    return text(call.apply(admin)) + t.isInHistory(t.former);
                  })
              .shows("false"));

  /** Their bytes and texts are values, addresses or names, or they only convert their arguments. */
  private static final Pattern TAKES_NO_KEY =
      Pattern.compile(
          """
          (BackupTarget|Membership|Codec|ConfigValues|Service(Registry|View)|\\w+(Listener|Watcher))\\.\\w+
          | Admin\\.(claims|deadLetters|discard|dismiss|dismissJob|lock|redrive|release|rerun)
          | Coordination\\.(barrier|counter|latch|registry|sequence|topic)
          | SessionRecipes\\.(\\w*[qQ]ueue|\\w*[lL]ock|doubleBarrier|election|partitions|schedule|semaphore)
          | Shared\\w*Queue\\.(add|addition) | (Election|PartitionGroup)\\.(join|partitionOf)
          | (EphemeralKey|Registration)\\.update | Leadership\\.proclaim | Claim\\.release
          | KeySpace\\.(decode|decodeValue) | KeySpaceView\\.addListener | ViewSnapshot\\.asMap
          """,
          Pattern.COMMENTS);

  @Test
  void everyMethodThatMayTakeAKey_hasARow() {
    Pattern keyLike =
        Pattern.compile("\\b(Bytes|String|K|Key(Range|Space|Value)|Compare|Op|TxnRequest)\\b");
    List<Method> covered = TABLE.stream().flatMap(Row::methods).toList();
    List<Method> keyed =
        new ClassFileImporter()
            .importPackages("io.replistore.api").stream()
                .filter(type -> type.isInterface() && !type.getPackageName().contains(".internal"))
                .map(JavaClass::reflect)
                .flatMap(ScopeTableTest::methodsOf)
                .filter(
                    m -> keyLike.matcher(List.of(m.getGenericParameterTypes()).toString()).find())
                .toList();

    assertThat(keyed).hasSizeGreaterThan(100);
    assertThat(keyed)
        .filteredOn(m -> !covered.contains(m))
        .map(m -> m.getDeclaringClass().getSimpleName() + "." + m.getName())
        .filteredOn(TAKES_NO_KEY.asMatchPredicate().negate())
        .as("methods that need a row in TABLE, or an entry in TAKES_NO_KEY")
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void onAMember(Scope scope) {
    checkTable(
        scope,
        use -> {
          try (ReplicatedStore member = InMemoryStore.create()) {
            use.accept(member);
          }
        });
  }

  @NeedsSockets
  @ParameterizedTest
  @EnumSource
  void onAClient(Scope scope) {
    checkTable(
        scope,
        use -> {
          try (Server server = Server.Kind.GATEWAY.start();
              ReplicatedStore client = server.client()) {
            use.accept(client);
          }
        });
  }

  /** A closed view may still write its history, so a trial that reads one gets its own store. */
  private static void checkTable(Scope scope, Consumer<Consumer<ReplicatedStore>> inNewStore) {
    inNewStore.accept(shared -> {
      List<Executable> trials = new ArrayList<>();
      for (Row row : TABLE) {
        for (Method method : row.methods().toList()) {
          trials.add(
              row.type() == Admin.class
                  ? () -> inNewStore.accept(own -> check(own, scope, row, method))
                  : () -> check(shared, scope, row, method));
        }
      }
      assertAll(trials);
    });
  }

  private static void check(ReplicatedStore root, Scope scope, Row row, Method method) {
    try (ScopeTrial trial = new ScopeTrial(root, scope, row, method)) {
      trial.check();
    } catch (Exception | AssertionError e) {
      throw new AssertionError(unqualified(method.toString()) + ": " + e, e);
    }
  }

  private static Stream<Method> methodsOf(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(m -> Modifier.isPublic(m.getModifiers()) && !Modifier.isStatic(m.getModifiers()));
  }

  static String unqualified(String signature) {
    return signature.replaceAll("\\? extends |\\b[a-z]+\\.", "");
  }
}
