package io.replistore.raft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Subscribers whose members are killed, paused or partitioned, while others publish. */
class TopicOnClusterTest {
  private static final int TOGETHER = 5;

  private final TestCluster cluster =
      TestCluster.open(o -> o.config(c -> c.requestTimeout(Duration.ofSeconds(30))));
  private final TestMember leader = cluster.leader();
  private final List<TestMember> others =
      cluster.members().stream().filter(member -> !member.equals(leader)).toList();
  private final TestMember host = others.get(0);
  private final TestMember other = others.get(1);
  private final Recorder recorder = new Recorder();
  private int published;

  @AfterEach
  void close() {
    cluster.close();
  }

  private static Topic<Long> topic(TestMember member) {
    return member.store().coordination().topic("t", Codec.int64(), o -> o.messagesMax(50));
  }

  private static final class Recorder implements TopicListener<Long> {
    final List<Long> got = new CopyOnWriteArrayList<>();
    final List<TopicGap> gaps = new CopyOnWriteArrayList<>();

    @Override
    public void onMessages(TopicBatch<Long> batch) {
      batch.messages().forEach(message -> got.add(message.value()));
    }

    @Override
    public void onGap(TopicGap gap) {
      gaps.add(gap);
    }
  }

  private Revision publish(TestMember by, int count) {
    Topic<Long> topic = topic(by);
    Revision last = Revision.ZERO;
    for (int left = count; left > 0; left -= TOGETHER) {
      List<Long> batch = new ArrayList<>();
      for (int i = Math.min(left, TOGETHER); i > 0; i--) {
        batch.add((long) published++);
      }
      last = topic.publishAll(batch);
    }
    return last;
  }

  private void awaitAll() {
    List<Long> all = IntStream.range(0, published).mapToObj(i -> (long) i).toList();
    await().untilAsserted(() -> assertThat(recorder.got).isEqualTo(all));
    assertThat(recorder.gaps).isEmpty();
  }

  /** Compacts everything, and waits until {@code by} has applied the compaction. */
  private static void compactAll(TestMember by) {
    Revision newest = by.store().kv().put("/other", "x").revision();
    by.store().kv().compact(newest);
    await().until(() -> by.store().status().compactRevision().equals(Optional.of(newest)));
  }

  @Test
  void subscriberPartitioned_getsWhatItMissed() {
    topic(host).subscribe(TopicStart.oldest(), recorder);
    publish(host, 5);
    cluster.network().isolate(host);
    publish(other, 20);
    compactAll(other);
    cluster.network().heal();
    publish(host, 5);

    awaitAll();
  }

  @Test
  void subscriberPaused_getsWhatItMissed() {
    topic(host).subscribe(TopicStart.oldest(), recorder);
    publish(other, 5);
    host.pause();
    publish(other, 20);
    host.resume();

    awaitAll();
  }

  @Test
  void subscriberKilled_resumesOnAnotherMember() {
    TopicSubscription subscription = topic(host).subscribe(TopicStart.oldest(), recorder);
    publish(other, 5);
    awaitAll();
    host.kill();
    publish(other, 5);
    compactAll(other);
    topic(other).subscribe(TopicStart.from(subscription.resumeFrom()), recorder);
    publish(other, 5);

    awaitAll();
  }

  @Test
  void leaderKilled_whilePublishing_losesAndRepeatsNothing() {
    topic(host).subscribe(TopicStart.oldest(), recorder);
    publish(other, 10);
    leader.kill();
    publish(other, 10); // waits for the next leader; each is published once

    awaitAll();
  }

  @Test
  void subscriberFallsBehindCompaction_isNotifiedOfTheGap() {
    TopicSubscription subscription = topic(host).subscribe(TopicStart.oldest(), recorder);
    publish(other, 5);
    awaitAll();
    subscription.close();
    host.kill();
    publish(other, 200);
    compactAll(other);
    topic(other).subscribe(TopicStart.from(subscription.resumeFrom()), recorder);
    Revision last = publish(other, 1);

    await().until(() -> recorder.got.contains((long) published - 1));
    assertThat(recorder.gaps).hasSize(1);
    assertThat(recorder.gaps.get(0).from()).isEqualTo(subscription.resumeFrom());
    assertThat(recorder.gaps.get(0).through().isBefore(last)).isTrue();
    List<Long> after = recorder.got.subList(5, recorder.got.size());
    assertThat(after).hasSizeBetween(50, 100).isSorted().doesNotHaveDuplicates();
    assertThat(after.get(after.size() - 1) - after.get(0)).isEqualTo(after.size() - 1L);
  }
}
