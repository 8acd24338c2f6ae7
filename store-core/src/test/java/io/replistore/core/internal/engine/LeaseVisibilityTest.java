package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Result;
import io.replistore.api.StoreLimits;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.WatchOptions;
import io.replistore.core.internal.common.threads.Dispatcher;
import io.replistore.core.internal.common.threads.StateThreads;
import io.replistore.core.internal.engine.request.LessorAuthority;
import io.replistore.core.internal.engine.state.LessorListener;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.lease.Lessor;
import io.replistore.core.internal.store.lease.LessorOptions;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A lease and its keys appear and disappear atomically for readers. These tests query in the middle
 * of an apply, as another thread could.
 */
class LeaseVisibilityTest {
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final Bytes KEY = Bytes.utf8("a");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ManualTicker ticker = new ManualTicker();
  private final Lessor lessor =
      new Lessor(
          ticker,
          command -> {
            throw new AssertionError("proposed " + command);
          },
          LessorOptions.DEFAULT);
  private final List<String> seen = new ArrayList<>();
  private Runnable beforeCommit = () -> {};
  private final LocalState state =
      new LocalState(
          MemberId.of("here"),
          StoreLimits.DEFAULT,
          withCommitHook(new InMemoryStorage()),
          1 << 20,
          ticker,
          new StateThreads(Dispatcher.on(Runnable::run), Runnable::run),
          new LessorListener(lessor));
  private final LessorAuthority authority =
      new LessorAuthority(state, lessor, () -> new Term(1), Runnable::run);

  @BeforeEach
  void grantWithKey() {
    lessor.promote(none -> {}, Duration.ZERO, LessorListener.clockOf(state, 1, Duration.ZERO));
    apply(new Command.LeaseGrant(LEASE, 10_000, 0));
    apply(new Command.Put(new Op.Put(KEY, KEY, PutOptions.DEFAULT.lease(LEASE)), 0));
  }

  @AfterEach
  void close() {
    lessor.close();
    state.close();
  }

  @Test
  void timeToLive_whileTheRevokeIsNotCommitted_findsTheLeaseAsLongAsItsKeys_S8_5() {
    beforeCommit =
        () -> seen.add(key() + " " + response(() -> authority.timeToLive(LEASE, true, TIMEOUT)));

    apply(new Command.LeaseRevoke(LEASE));

    assertThat(seen).containsExactly("key there, lease there");
    beforeCommit.run();
    assertThat(seen).last().isEqualTo("key gone, lease gone");
  }

  @Test
  void keepAlive_afterTheDeletionOfItsKeysWasSeen_findsNoLease_S8_6() {
    state
        .hub()
        .register(
            KeyRange.single(KEY),
            WatchOptions.DEFAULT,
            signal -> seen.add(key() + " " + response(() -> authority.keepAlive(LEASE, TIMEOUT))));

    apply(new Command.LeaseRevoke(LEASE));

    assertThat(seen).containsExactly("key gone, lease gone");
  }

  private void apply(Command command) {
    long index = state.machine().appliedIndex() + 1;
    state.machine().apply(List.of(new LogEntry(index, 1, command, true)));
  }

  private String key() {
    try (var view = state.store().read()) {
      return view.keyValue(KEY) == null ? "key gone," : "key there,";
    }
  }

  private static String response(Supplier<CompletableFuture<? extends Result>> question) {
    return question
        .get()
        .handle((response, failure) -> {
          if (failure == null) {
            return "lease there";
          }
          Throwable cause = failure.getCause() == null ? failure : failure.getCause();
          return cause instanceof LeaseNotFoundException ? "lease gone" : cause.toString();
        })
        .join();
  }

  private OrderedStorage withCommitHook(OrderedStorage storage) {
    return (OrderedStorage)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OrderedStorage.class},
            (proxy, method, args) -> {
              if (method.getName().equals("commit")) {
                beforeCommit.run();
              }
              return method.invoke(storage, args);
            });
  }
}
