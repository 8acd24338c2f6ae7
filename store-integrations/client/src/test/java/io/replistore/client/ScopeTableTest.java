package io.replistore.client;

import static io.replistore.client.ScopeTableTest.Effect.ERASES;
import static io.replistore.client.ScopeTableTest.Effect.FENCES;
import static io.replistore.client.ScopeTableTest.Effect.READS;
import static io.replistore.client.ScopeTableTest.Effect.WATCHES;
import static io.replistore.client.ScopeTableTest.Effect.WRITES;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.kv.AsyncKeyValueStore;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.Txn;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.AsyncLeases;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.Leases;
import io.replistore.api.stm.StmContext;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.Proxies;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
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
 * <p>A row covers all overloads of its methods, whose arguments {@link Trial#argument} supplies.
 */
class ScopeTableTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ConfigReader<String> READER = values -> values.text("k", "");
  private static final List<String> LEVELS = List.of("", "/a/", "/a/b/", "/z/");

  enum Scope {
    ROOT("", store -> store),
    NAMESPACE("/a/", store -> store.namespace("/a/")),
    NESTED("/a/b/", store -> store.namespace("/a/").namespace("b/")),
    READ_ONLY("", ReplicatedStore::readOnly),
    READ_ONLY_NESTED("/a/b/", store -> store.namespace("/a/").readOnly().namespace("b/"));

    private final String prefix;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final UnaryOperator<ReplicatedStore> of;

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
  private interface Use extends BiFunction<Trial, UnaryOperator<Object>, Object> {}

  /**
   * A row of the table.
   *
   * @param key the argument for the key or the prefix
   * @param shows a pattern that the result of a read must contain
   */
  private record Row(
      Class<?> type, String names, Effect effect, String key, Use use, String shows) {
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
    try (Trial trial = new Trial(root, scope, row, method)) {
      trial.check();
    } catch (Exception | AssertionError e) {
      throw new AssertionError(unqualified(method.toString()) + ": " + e, e);
    }
  }

  private static Stream<Method> methodsOf(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(m -> Modifier.isPublic(m.getModifiers()) && !Modifier.isStatic(m.getModifiers()));
  }

  private static String unqualified(String signature) {
    return signature.replaceAll("\\? extends |\\b[a-z]+\\.", "");
  }

  /** The keys and values in a result, after waiting for it. */
  private static String text(Object result) {
    return switch (result) {
      case null -> "";
      case CompletableFuture<?> future -> text(future.orTimeout(1, TimeUnit.MINUTES).join());
      case WatchSource<?> source -> text(source.next(LONG));
      case Watcher watcher -> watcher.range().toString();
      case LiveView view -> text(view.ready());
      case KeySpaceView<?, ?> view -> text(view.ready());
      case KeySpace<?, ?> space -> text(space.entries());
      case ConfigView<?> view -> text(view.ready()) + view.value();
      case ConfigValues values -> READER.read(values);
      case Optional<?> optional -> text(optional.orElse(null));
      case Stream<?> stream -> text(stream.toList());
      case Iterable<?> items -> {
        List<String> texts = new ArrayList<>();
        items.forEach(item -> texts.add(text(item)));
        yield texts.toString();
      }
      case Record record when Modifier.isPublic(record.getClass().getModifiers()) ->
          text(
              Stream.of(record.getClass().getRecordComponents())
                  .map(part -> invoke(part.getAccessor(), record)));
      default -> result.toString();
    };
  }

  private static Object invoke(Method method, Object receiver, Object... arguments) {
    try {
      return method.invoke(receiver, arguments);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
    }
  }

  /** Text keys that a query can select by their leading part. */
  private record OnePart() implements Codec<String> {
    @Override
    public Bytes encode(String key) {
      return Bytes.utf8(key);
    }

    @Override
    public Bytes encodeLeading(List<?> leading) {
      return encode((String) leading.getFirst());
    }

    @Override
    public String decode(Bytes bytes) {
      return bytes.utf8();
    }
  }

  /** One method in one scope. */
  private static final class Trial implements AutoCloseable {
    private final ReplicatedStore root;
    private final Scope scope;
    private final Row row;
    private final Method method;
    private final ReplicatedStore store;
    private final ReplicatedStore writable;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final CompletableFuture<Object> signal = new CompletableFuture<>();
    private final HeldLock held;
    private final LeaseId lease;
    private Revision former = Revision.ZERO;
    private Revision current = Revision.ZERO;

    Trial(ReplicatedStore root, Scope scope, Row row, Method method) {
      this.root = root;
      this.scope = scope;
      this.row = row;
      this.method = method;
      store = scope.of.apply(root);
      writable = scope.prefix.isEmpty() ? root : root.namespace(scope.prefix);
      held = keep(root.namespace("/z/").coordination().lock("l").tryLock().orElseThrow());
      lease = method.getName().equals("revoke") ? root.leases().grant(LONG).id() : LeaseId.NONE;
    }

    void check() {
      fill();
      if (row.type() == Admin.class) {
        ConfigView<String> config = keep(writable.coordination().config("s/", READER));
        config.ready().join();
        former = config.change(edit -> edit.put("k", "own before")).revision();
        // The view must see each version, and records it in the background.
        awaitThat(() -> config.value().equals("own before"));
        current = config.change(edit -> edit.put("k", "own")).revision();
        awaitThat(() -> isInHistory(former) && isInHistory(current));
      }
      Map<String, Revision> before = revisions();
      boolean writes = row.effect() == WRITES || row.effect() == FENCES;
      if ((writes || row.effect() == ERASES) && scope.name().startsWith("READ_ONLY")) {
        assertThatThrownBy(() -> text(call()))
            .matches(e ->
                (e instanceof CompletionException ? e.getCause() : e)
                    instanceof NotPermittedException);
        assertThat(revisions()).isEqualTo(before);
        return;
      }
      Object result = call();
      if (row.effect() == WATCHES) {
        fill();
        before = revisions();
        result = result instanceof WatchSource ? result : List.of(result, signal);
      }
      String shown = text(result);
      assertThat(shown).doesNotContain("decoy", "/a/", "b/s/");
      Map<String, Revision> after = revisions();
      if (writes) {
        String key = scope.prefix + (row.key().endsWith("n") ? "s/n" : "s/k");
        assertThat(after.remove(key)).isNotEqualTo(before.remove(key));
      } else {
        assertThat(shown).containsPattern(row.shows());
      }
      assertThat(after).isEqualTo(before);
      if (row.effect() == FENCES) {
        checkLostGuard();
      }
    }

    private static void awaitThat(Callable<Boolean> condition) {
      await().pollInterval(Duration.ofMillis(5)).atMost(LONG).until(condition);
    }

    private boolean isInHistory(Revision revision) {
      return store.coordination().admin().history("s/").stream()
          .anyMatch(change -> change.revision().equals(revision));
    }

    private void checkLostGuard() {
      held.close();
      fill();
      Map<String, Revision> before = revisions();
      try {
        assertThat(text(call())).contains("false");
      } catch (GuardFailedException e) {
        assertThat(row.type()).isIn(ConfigEdit.class, StmContext.class);
      }
      assertThat(revisions()).isEqualTo(before);
    }

    /** Puts the scope's key last, so that a watcher that sees any other fails. */
    private void fill() {
      List<String> others = LEVELS.stream().filter(level -> !level.equals(scope.prefix)).toList();
      root.txn()
          .then(others.stream().map(level -> Op.put(level + "s/k", "decoy")).toList())
          .then(Op.delete(scope.prefix + "s/n"))
          .commit();
      current = root.kv().put(scope.prefix + "s/k", "own", o -> o.lease(lease)).revision();
    }

    private Map<String, Revision> revisions() {
      return root.kv().range(KeyRange.all()).keyValues().stream()
          .filter(entry -> entry.key().toString().matches("[/abz]*s/[kn]"))
          .collect(toMap(entry -> entry.key().toString(), KeyValue::modRevision));
    }

    private Object call() {
      return row.use()
          .apply(
              this,
              receiver -> {
                List<Object> arguments = new ArrayList<>();
                for (Type type : method.getGenericParameterTypes()) {
                  arguments.add(argument(type, arguments));
                }
                return keep(invoke(method, receiver, arguments.toArray()));
              });
    }

    private Object receiver(Class<?> type) {
      return switch (type.getSimpleName()) {
        case "KeyValueStore" -> store.kv();
        case "AsyncStore" -> store.async();
        case "AsyncKeyValueStore" -> store.async().kv();
        case "Leases" -> store.leases();
        case "AsyncLeases" -> store.async().leases();
        case "Watches" -> store.watch();
        case "Coordination" -> store.coordination();
        case "Admin" -> store.coordination().admin();
        case "KeySpace" -> space(store, "s/");
        case "KeySpaceView" -> {
          KeySpaceView<String, String> view = keep(space(store, "s/").view());
          view.ready().join();
          yield view;
        }
        case "LiveView" -> view();
        case "ViewSnapshot" -> view().snapshot();
        default -> throw new IllegalArgumentException("add a case for " + type);
      };
    }

    private Object argument(Type type, List<Object> earlier) {
      String name = unqualified(type.getTypeName());
      String text = earlier.isEmpty() ? row.key() : "new";
      return switch (name.replaceAll("(?<!List)<.*", "")) {
        case "String" -> text;
        case "Bytes" -> Bytes.utf8(text);
        case "K" -> row.key().replace("s/", "");
        case "V" -> "new";
        case "Collection" -> List.of("k");
        // Without an end, so that it reaches the outer levels unless the scope ends it.
        case "KeyRange" -> KeyRange.atLeast("s/");
        // Of the whole store, so that a transaction has to translate it.
        case "KeySpace" -> space(root, scope.prefix + "s/");
        case "Compare[]" -> conditions().toArray(Compare[]::new);
        case "List<Compare>" -> conditions();
        case "Op[]" -> new Op[] {put()};
        case "List<Op>" -> List.of(put());
        case "TxnRequest" ->
            TxnRequest.when(conditions())
                .then(Op.nested(TxnRequest.when(conditions()).then(put())));
        case "Revision" ->
            method.getName().matches("revert|values") && earlier.size() == 1 ? former : current;
        case "LeaseId" -> lease;
        case "Codec" -> Codec.utf8();
        case "ConfigReader" -> READER;
        case "UnaryOperator" ->
            name.contains("KeyQuery")
                ? (UnaryOperator<KeyQuery<String>>) query -> query.startingWith("k").limit(1)
                : UnaryOperator.identity();
        case "Function" -> (Function<Object, String>) _ -> "new";
        case "Consumer" -> (Consumer<ConfigEdit>) edit -> edit.put("k", "new");
        case "WatchListener", "KeySpaceWatcher" ->
            Proxies.of(
                method.getParameterTypes()[earlier.size()],
                this,
                (_, signals) -> signal.complete(signals[0]));
        default -> throw new IllegalArgumentException("add a case for " + name);
      };
    }

    private List<Compare> conditions() {
      return List.of(held.guard(), Compare.value("s/k").isEqualTo("own"));
    }

    private Op put() {
      return Op.put("s/k", "new", PutOptions::withPrevious);
    }

    private static KeySpace<String, String> space(ReplicatedStore of, String prefix) {
      return of.coordination().keySpace(prefix, new OnePart(), Codec.utf8());
    }

    private LiveView view() {
      LiveView view = keep(store.watch().view(KeyRange.atLeast("s/")));
      view.ready().join();
      return view;
    }

    private ConfigView<String> config() {
      return keep(store.coordination().config("s/", READER));
    }

    private <T> T keep(T result) {
      Object part = result instanceof SnapshotAndWatch both ? both.watcher() : result;
      if (part instanceof AutoCloseable closeable && !(part instanceof Stream)) {
        opened.push(closeable);
      }
      return result;
    }

    @Override
    public void close() throws Exception {
      for (AutoCloseable each : opened) {
        each.close();
      }
    }
  }
}
