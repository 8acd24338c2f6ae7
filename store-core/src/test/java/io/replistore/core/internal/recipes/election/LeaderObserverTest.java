package io.replistore.core.internal.recipes.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Election;
import io.replistore.api.coordination.Leader;
import io.replistore.api.coordination.LeaderListener;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How observers of an election are notified of leaders, and that their subscription has ended. */
class LeaderObserverTest implements LeaderListener {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final Election election = store.coordination().election("e");
  private final List<String> reported = new ArrayList<>();

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public void onLeader(Optional<Leader> leader) {
    reported.add(leader.map(now -> now.value().utf8()).orElse("nobody"));
  }

  @Override
  public void onClosed(@Nullable StoreException failure) {
    reported.add(failure == null ? "closed" : failure.getClass().getSimpleName());
  }

  @Test
  void subscriptionClosed_isTheLastCall() {
    Subscription subscription = election.observe(this);

    subscription.close();
    store.kv().put("/coordination/election/e/1", "a");

    assertThat(reported).containsExactly("nobody", "closed");
  }

  @Test
  void storeClosed_isReportedWithTheReason() {
    election.observe(this);
    store.kv().put("/coordination/election/e/1", "a");

    store.close();

    assertThat(reported).containsExactly("nobody", "a", "StoreClosedException");
  }

  @Test
  void leaders_areFoundFromTheChangesAlone() {
    ViewListener observer = new QueueElection.LeaderObserver(this);
    AtomicInteger reads = new AtomicInteger();
    LiveView view = store.watch().view(KeyRange.prefix("e/"));
    view.addListener(update -> {
      InvocationHandler counting =
          (_, method, arguments) -> {
            reads.incrementAndGet();
            return method.invoke(update.after(), arguments);
          };
      Object after =
          Proxy.newProxyInstance(
              getClass().getClassLoader(), new Class<?>[] {ViewSnapshot.class}, counting);
      observer.onChanged(new ViewUpdate(update.before(), (ViewSnapshot) after, update.changes()));
    });

    List.of("c", "a", "b").forEach(name -> store.kv().put("e/" + name, name));
    store.kv().put("e/c", "proclaimed");
    store.kv().put("e/b", "waiting");
    List.of("c", "a", "b").forEach(name -> store.kv().delete("e/" + name));

    assertThat(reported).containsExactly("c", "proclaimed", "a", "waiting", "nobody");
    assertThat(reads).hasValue(0);
  }
}
