package io.replistore.raft.internal.io.transport.call;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.CallFailedException.Reason;
import io.replistore.raft.internal.io.transport.inprocess.InProcessNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two members that call each other. Each call must complete exactly once, under any fault. */
class PeersTest {
  private static final int ORDERED = 2;
  private static final int PLAIN = 1;
  private static final Duration LONG = Duration.ofHours(1);

  private final InProcessNetwork network = new InProcessNetwork(1);
  private final ManualTicker ticker = new ManualTicker();
  private final ExecutorService pool = Executors.newFixedThreadPool(4);
  private final Handler handler = new Handler(pool);
  private final Peers a = open("a", handler);
  private final Map<String, Peers> others = new HashMap<>();

  private Peers open(String name, RequestHandler requests) {
    LocalMember local = new LocalMember("test", name, name + ":1", name, 1);
    return Peers.open(network, local, PeersTest::find, requests, ticker);
  }

  private static Optional<RemoteMember> find(String name) {
    return Optional.of(new RemoteMember(name + ":1", name));
  }

  private void start(String name, RequestHandler requests) {
    others.put(name, open(name, requests));
  }

  @AfterEach
  void close() {
    network.heal();
    a.close();
    others.values().forEach(Peers::close);
    pool.shutdownNow();
  }

  /** Echoes each request, once the test allows it. */
  private static final class Handler implements RequestHandler {
    final Queue<String> handled = new ConcurrentLinkedQueue<>();
    final AtomicInteger requested = new AtomicInteger();
    final Queue<Reply> held = new ConcurrentLinkedQueue<>();
    volatile CountDownLatch gate = new CountDownLatch(0);
    volatile boolean holding;
    volatile boolean inline;
    private final Executor executor;

    Handler(Executor executor) {
      this.executor = executor;
    }

    @Override
    public boolean handleInline(int type, byte[] body, Reply reply) {
      if (inline) {
        handle(type, body, reply);
      }
      return inline;
    }

    @Override
    public Executor executorOf(int type, byte[] body) {
      requested.incrementAndGet();
      return executor;
    }

    @Override
    public boolean isOrdered(int type) {
      return type == ORDERED;
    }

    @Override
    public void handle(int type, byte[] body, Reply reply) {
      try {
        gate.await();
      } catch (InterruptedException e) {
        return;
      }
      handled.add(new String(body, UTF_8));
      if (holding) {
        held.add(reply);
      } else {
        reply.respond(type, body);
        reply.respond(type, body);
      }
    }
  }

  /** Records the outcome of a call. */
  private static final class Outcome implements CallListener {
    final Queue<Object> ends = new ConcurrentLinkedQueue<>();

    @Override
    public void onResponse(int type, byte[] body) {
      ends.add(new String(body, UTF_8));
    }

    @Override
    public void onFailure(CallFailedException failure) {
      ends.add(failure.reason());
    }

    Object end() {
      if (ends.isEmpty()) {
        await().pollInterval(Duration.ofMillis(1)).until(() -> !ends.isEmpty());
      }
      return ends.element();
    }
  }

  private Outcome call(String to, int type, String body, Duration timeout)
      throws CallFailedException {
    Outcome outcome = new Outcome();
    a.call(to, type, body.getBytes(UTF_8), timeout, outcome);
    return outcome;
  }

  /** The outcome of a call. An immediate rejection is reported like a later failure. */
  private Object outcomeOf(String to, String body) {
    try {
      return call(to, PLAIN, body, LONG).end();
    } catch (CallFailedException e) {
      return e.reason();
    }
  }

  @Test
  void call_memberIsUp_getsOneResponse() throws Exception {
    Handler theirs = new Handler(pool);
    start("b", theirs);

    Outcome first = call("b", PLAIN, "x", LONG);
    assertThat(first.end()).isEqualTo("x");
    assertThat(call("b", PLAIN, "y", LONG).end()).isEqualTo("y");
    assertThat(first.ends).hasSize(1);
    assertThat(theirs.handled).containsExactly("x", "y");
  }

  @Test
  void call_ordered_areHandledInTheOrderSent() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.gate = new CountDownLatch(1);
    start("b", theirs);
    List<String> sent = new ArrayList<>();
    List<Outcome> outcomes = new ArrayList<>();
    // More than are read ahead while none is handled.
    for (int i = 0; i < 5_000; i++) {
      sent.add("n" + i);
      outcomes.add(call("b", ORDERED, "n" + i, LONG));
    }
    theirs.gate.countDown();

    outcomes.forEach(outcome -> assertThat(outcome.end()).isInstanceOf(String.class));
    assertThat(theirs.handled).containsExactlyElementsOf(sent);
  }

  @Test
  void call_handledInline_waitsForEarlierOrderedCalls() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.gate = new CountDownLatch(1);
    start("b", theirs);
    Outcome first = call("b", ORDERED, "first", LONG);
    await().until(() -> theirs.requested.get() == 1);
    theirs.inline = true;
    Outcome second = call("b", ORDERED, "second", LONG);
    await().until(() -> theirs.requested.get() == 2);
    theirs.gate.countDown();

    assertThat(first.end()).isEqualTo("first");
    assertThat(second.end()).isEqualTo("second");
    assertThat(theirs.handled).containsExactly("first", "second");
  }

  @Test
  void call_memberIsDown_isNotSentAndLaterCallsFailFastDuringTheBackoff() throws Exception {
    assertThat(outcomeOf("b", "x")).isEqualTo(Reason.NOT_SENT);
    await().untilAsserted(() -> assertNotSent("b"));

    start("b", new Handler(pool));
    assertNotSent("b");
    ticker.advance(Duration.ofSeconds(1));
    assertThat(call("b", PLAIN, "y", LONG).end()).isEqualTo("y");
  }

  private void assertNotSent(String to) {
    assertThatThrownBy(() -> call(to, PLAIN, "x", LONG))
        .isInstanceOfSatisfying(
            CallFailedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.NOT_SENT));
  }

  @Test
  void call_otherMemberCallsUs_endsTheBackoff() throws Exception {
    assertThat(outcomeOf("b", "x")).isEqualTo(Reason.NOT_SENT);
    start("b", new Handler(pool));
    Outcome ofB = new Outcome();
    others.get("b").call("a", PLAIN, new byte[] {'z'}, LONG, ofB);
    assertThat(ofB.end()).isEqualTo("z");

    assertThat(call("b", PLAIN, "y", LONG).end()).isEqualTo("y");
  }

  @Test
  void call_noResponse_timesOutOnceAndALateResponseIsDropped() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.holding = true;
    start("b", theirs);
    Outcome late = call("b", PLAIN, "x", Duration.ofMillis(100));
    await().until(() -> !theirs.held.isEmpty());
    ticker.advance(Duration.ofMillis(99));
    assertThat(late.ends).isEmpty();
    ticker.advance(Duration.ofMillis(40));
    assertThat(late.end()).isEqualTo(Reason.TIMED_OUT);

    theirs.holding = false;
    theirs.held.element().respond(PLAIN, new byte[] {'x'});
    assertThat(call("b", PLAIN, "y", LONG).end()).isEqualTo("y");
    assertThat(late.ends).containsExactly(Reason.TIMED_OUT);
  }

  @Test
  void call_connectionBreaks_isLostAndTheNextCallReconnects() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.holding = true;
    start("b", theirs);
    Outcome lost = call("b", PLAIN, "x", LONG);
    await().until(() -> !theirs.held.isEmpty());
    network.disconnect("a:1", "b:1");

    assertThat(lost.end()).isEqualTo(Reason.LOST);
    theirs.holding = false;
    assertThat(call("b", PLAIN, "y", LONG).end()).isEqualTo("y");
    // A response on a closed connection has no effect.
    theirs.held.element().respond(PLAIN, new byte[] {'x'});
    assertThat(lost.ends).containsExactly(Reason.LOST);
  }

  @Test
  void call_otherMemberStalls_connectionIsClosed() throws Exception {
    start("b", new Handler(pool));
    assertThat(call("b", PLAIN, "x", LONG).end()).isEqualTo("x");
    network.freeze("b:1");
    Outcome outcome = call("b", PLAIN, "y", LONG);
    ticker.advance(Duration.ofSeconds(5));
    assertThat(outcome.ends).isEmpty();
    ticker.advance(Duration.ofSeconds(3));

    assertThat(outcome.end()).isEqualTo(Reason.LOST);
  }

  @Test
  void call_otherMemberIsSlowButAlive_connectionIsKept() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.holding = true;
    start("b", theirs);
    Outcome outcome = call("b", PLAIN, "x", LONG);
    await().until(() -> !theirs.held.isEmpty());
    for (int i = 0; i < 100; i++) {
      ticker.advance(Duration.ofSeconds(1));
      Thread.onSpinWait();
      network.loop().runAndWait(() -> {});
      network.loop().runAndWait(() -> {});
    }
    assertThat(outcome.ends).isEmpty();
    theirs.held.element().respond(PLAIN, new byte[] {'x'});
    assertThat(outcome.end()).isEqualTo("x");
  }

  @Test
  void call_frozenThenThawed_arrivesInOrder() throws Exception {
    Handler theirs = new Handler(pool);
    start("b", theirs);
    network.freeze("b:1");
    Outcome first = call("b", ORDERED, "1", LONG);
    Outcome second = call("b", ORDERED, "2", LONG);
    network.loop().runAndWait(() -> {});
    assertThat(theirs.handled).isEmpty();
    network.thaw("b:1");

    assertThat(first.end()).isEqualTo("1");
    assertThat(second.end()).isEqualTo("2");
    assertThat(theirs.handled).containsExactly("1", "2");
  }

  @Test
  void call_executorRejects_isRejectedAsNotSent() throws Exception {
    start(
        "b",
        new Handler(task -> {
          throw new RejectedExecutionException();
        }));

    assertThat(call("b", PLAIN, "x", LONG).end()).isEqualTo(Reason.NOT_SENT);
    assertThat(call("b", ORDERED, "y", LONG).end()).isEqualTo(Reason.NOT_SENT);
  }

  @Test
  void call_tooManyPending_isRejectedAsOverloaded() throws Exception {
    network.freeze("b:1");
    byte[] large = new byte[8 << 20];
    List<Outcome> waiting = new ArrayList<>();
    CallFailedException rejected = null;
    while (rejected == null && waiting.size() < 100) {
      Outcome outcome = new Outcome();
      try {
        a.call("b", PLAIN, large, LONG, outcome);
        waiting.add(outcome);
      } catch (CallFailedException e) {
        rejected = e;
      }
    }
    assertThat(rejected).isNotNull();
    assertThat(rejected.reason()).isEqualTo(Reason.OVERLOADED);
    assertThat(waiting).hasSize(3);
  }

  @Test
  void close_callsArePending_eachFailsOnceAndLaterOnesAreRejected() throws Exception {
    Handler theirs = new Handler(pool);
    theirs.holding = true;
    start("b", theirs);
    Outcome sent = call("b", PLAIN, "x", LONG);
    await().until(() -> !theirs.held.isEmpty());
    network.freeze("c:1");
    Outcome unsent = call("c", PLAIN, "y", LONG);
    a.close();

    assertThat(sent.ends).containsExactly(Reason.LOST);
    assertThat(unsent.ends).containsExactly(Reason.NOT_SENT);
    assertNotSent("b");
  }

  @Test
  void open_anotherClusterOrMember_isRejected() throws Exception {
    others.put(
        "b",
        Peers.open(
            network,
            new LocalMember("other", "b", "b:1", "b", 1),
            PeersTest::find,
            handler,
            ticker));
    others.put(
        "c",
        Peers.open(
            network,
            new LocalMember("test", "d", "c:1", "c", 1),
            PeersTest::find,
            handler,
            ticker));

    assertThat(outcomeOf("b", "x")).isEqualTo(Reason.NOT_SENT);
    assertThat(outcomeOf("c", "x")).isEqualTo(Reason.NOT_SENT);
    assertThat(handler.handled).isEmpty();
  }

  /** However calls, disconnects and closing race, each accepted call completes exactly once. */
  @Test
  void call_everythingRaces_eachCompletesOnce() throws Exception {
    start("b", new Handler(pool));
    network.lose("a:1", "b:1", 0.1);
    network.delay("b:1", "a:1", Duration.ZERO, Duration.ofMillis(1));
    AtomicInteger number = new AtomicInteger();
    Queue<Outcome> taken = new ConcurrentLinkedQueue<>();
    List<Thread> callers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      callers.add(
          new Thread(() -> {
            while (number.incrementAndGet() < 6_000) {
              try {
                taken.add(call("b", number.get() % 3, "x", Duration.ofSeconds(2)));
              } catch (CallFailedException e) {
                ticker.advance(Duration.ofMillis(20));
              }
            }
          }));
    }
    callers.forEach(Thread::start);
    while (number.get() < 5_000) {
      network.disconnect("a:1", "b:1");
      ticker.advance(Duration.ofMillis(1));
    }
    a.close();
    for (Thread caller : callers) {
      caller.join();
    }

    taken.forEach(Outcome::end);
    assertThat(taken).isNotEmpty().allMatch(outcome -> outcome.ends.size() == 1);
  }
}
