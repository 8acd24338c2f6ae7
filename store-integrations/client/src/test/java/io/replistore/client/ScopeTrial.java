package io.replistore.client;

import static io.replistore.client.ScopeTableTest.Effect.ERASES;
import static io.replistore.client.ScopeTableTest.Effect.FENCES;
import static io.replistore.client.ScopeTableTest.Effect.WATCHES;
import static io.replistore.client.ScopeTableTest.Effect.WRITES;
import static io.replistore.client.ScopeTableTest.unqualified;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.keyspace.KeyQuery;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.keyspace.KeySpaceView;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.stm.StmContext;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.SnapshotAndWatch;
import io.replistore.api.watch.WatchSource;
import io.replistore.api.watch.Watcher;
import io.replistore.client.ScopeTableTest.Row;
import io.replistore.client.ScopeTableTest.Scope;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One method in one scope. */
final class ScopeTrial implements AutoCloseable {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ConfigReader<String> READER = values -> values.text("k", "");
  private static final List<String> LEVELS = List.of("", "/a/", "/a/b/", "/z/");

  private final ReplicatedStore root;
  private final Scope scope;
  private final Row row;
  private final Method method;
  final ReplicatedStore store;
  private final ReplicatedStore writable;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final CompletableFuture<Object> signal = new CompletableFuture<>();
  private final HeldLock held;
  private final LeaseId lease;
  Revision former = Revision.ZERO;
  Revision current = Revision.ZERO;

  ScopeTrial(ReplicatedStore root, Scope scope, Row row, Method method) {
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

  boolean isInHistory(Revision revision) {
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

  Object receiver(Class<?> type) {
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
          TxnRequest.when(conditions()).then(Op.nested(TxnRequest.when(conditions()).then(put())));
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

  Op put() {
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

  ConfigView<String> config() {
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

  /** The keys and values in a result, after waiting for it. */
  static String text(Object result) {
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
}
