package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.stm.Stm;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Transactional memory, key spaces and configurations, while members are killed or partitioned. */
class DataRecipesOnClusterTest {
  private static final int ACCOUNTS = 5;
  private static final int TRANSFERS = 40;

  private final TestCluster cluster =
      TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(30))));
  private final TestMember leader = cluster.leader();
  private final TestMember host = cluster.followers().get(0);
  private final TestMember other = cluster.followers().get(1);

  @AfterEach
  void close() {
    cluster.close();
  }

  private static KeySpace<Long, Long> accounts(TestMember member) {
    return member.store().coordination().keySpace("/accounts/", Codec.int64(), Codec.int64());
  }

  private static ConfigView<Integer> config(TestMember member) {
    return member
        .store()
        .coordination()
        .config(
            "/config/",
            values -> {
              int rate = values.integer("rate", 100);
              if (rate < 1) {
                throw new IllegalArgumentException("rate must be positive");
              }
              return rate;
            });
  }

  @Test
  void transfers_whileTheLeaderDies_keepTheSum() throws Exception {
    for (long account = 0; account < ACCOUNTS; account++) {
      accounts(host).put(account, 100L);
    }
    ExecutorService executor = Executors.newFixedThreadPool(2);
    try {
      List<Callable<Void>> tasks = List.of(() -> transfers(host, 1), () -> transfers(other, 2));
      List<Future<Void>> running = new ArrayList<>();
      tasks.forEach(task -> running.add(executor.submit(task)));
      leader.kill();
      for (Future<Void> each : running) {
        each.get();
      }
    } finally {
      executor.shutdownNow();
    }

    long sum = accounts(other).stream().mapToLong(entry -> entry.value()).sum();
    assertThat(sum).isEqualTo(100L * ACCOUNTS);
  }

  private static Void transfers(TestMember member, long seed) {
    Random random = new Random(seed);
    Stm stm = member.store().coordination().stm();
    KeySpace<Long, Long> accounts = accounts(member);
    for (int i = 0; i < TRANSFERS; i++) {
      long from = random.nextInt(ACCOUNTS);
      long to = random.nextInt(ACCOUNTS);
      try {
        stm.run(tx -> {
          tx.put(accounts, from, tx.get(accounts, from).orElseThrow() - 1);
          tx.put(accounts, to, tx.get(accounts, to).orElseThrow() + 1);
        });
      } catch (UnavailableException | IndeterminateException e) {
        continue; // applied atomically or not at all; either is fine
      }
    }
    return null;
  }

  @Test
  void compareAndSet_onSeveralMembers_hasOneWinner() {
    Revision first = accounts(host).put(1L, 10L);

    assertThat(accounts(other).get(1L).orElseThrow().modRevision()).isEqualTo(first);
    assertThat(accounts(other).compareAndSet(1L, first, 11L)).isPresent();
    assertThat(accounts(host).compareAndSet(1L, first, 12L)).isEmpty();
    host.kill();
    assertThat(accounts(leader).get(1L).orElseThrow().value()).isEqualTo(11);
  }

  @Test
  void configOfAPartitionedMember_staysInEffectAndCatchesUp() {
    ConfigView<Integer> here = config(host);
    here.await(config(leader).change(edit -> edit.put("rate", "7")).revision()).join();
    cluster.network().isolate(host);

    Revision changed = config(other).change(edit -> edit.put("rate", "8")).revision();
    assertThat(here.value()).isEqualTo(7);
    cluster.network().heal();

    here.await(changed).join();
    assertThat(here.value()).isEqualTo(8);
  }

  @Test
  void configOfAMemberThatStartsAlone_isTheLastValidOneThatItHas() {
    Revision valid = config(host).change(edit -> edit.put("rate", "7")).revision();
    Revision invalid = host.store().kv().put("/config/rate", "-1").revision();
    assertThat(invalid).isEqualTo(valid.next());
    cluster.members().forEach(TestMember::stop);
    host.restart();

    ConfigView<Integer> alone = config(host);
    assertThat(alone.value()).isEqualTo(7);
    assertThat(alone.rejected()).isPresent();
    assertThat(alone.ready()).isNotDone();

    other.restart();
    alone.ready().join();
    assertThat(alone.value()).isEqualTo(7);
    config(other).change(edit -> edit.put("rate", "8"));
  }
}
