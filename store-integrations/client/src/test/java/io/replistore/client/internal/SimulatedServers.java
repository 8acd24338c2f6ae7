package io.replistore.client.internal;

import io.replistore.client.internal.transport.Address;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Loop;
import io.replistore.client.internal.transport.Target;
import io.replistore.client.internal.transport.Transport;
import io.replistore.gateway.shaded.etcd.AuthPb;
import io.replistore.gateway.shaded.etcd.ClusterPb;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.MaintenancePb;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import io.replistore.gateway.shaded.grpc.Status;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;

/**
 * Three etcd members with one history of puts, whose revisions are their positions in it. Members
 * lag, drop progress requests, and send the response to a creation out of order.
 */
final class SimulatedServers implements Transport {
  enum Condition {
    UP,
    PAUSED,
    DOWN,
    NO_LEADER
  }

  final SimulatedLoop loop = new SimulatedLoop();
  final List<String> history = new ArrayList<>(List.of("none", "none"));
  final List<Member> members = List.of(new Member(1), new Member(2), new Member(3));

  /** The ID of the member that a new connection to a port reaches. */
  IntUnaryOperator balancer = port -> port;

  /** The revisions of the writes with an ID. */
  private final Map<String, Integer> outcomes = new LinkedHashMap<>();

  private final Random random;
  int calls;
  long term = 1;
  int statusCalls;
  int progressRequests;

  /** How many of the next progress requests get no response. */
  int progressRequestsToDrop;

  /** Whether each watch responds to a progress request, as on a gateway; one per millisecond. */
  boolean isProgressPerWatch;

  /** The leader that a status names; 0 for none. */
  long leader = 1;

  /** The error that all status requests get. */
  Status statusRejection = Status.OK;

  /** By how many terms a status is outdated. */
  long statusLag;

  /** The start revision of the last watch that was created. */
  long lastWatchStart;

  /** How long a login takes. */
  Duration loginTime = Duration.ZERO;

  /** Added to each step of a server. */
  Duration latency = Duration.ZERO;

  SimulatedServers(Random random) {
    this.random = random;
  }

  int revision() {
    return history.size() - 1;
  }

  /** Commits a put, which members apply up to 30 ms later. */
  int put(String key) {
    history.add(key);
    int revision = revision();
    members.forEach(member -> after(30, () -> member.applyUpTo(revision)));
    return revision;
  }

  /** Restarts all members from an empty snapshot, with the same cluster ID. */
  void rollBack() {
    members.forEach(member -> member.set(Condition.DOWN));
    history.subList(2, history.size()).clear();
    for (Member member : members) {
      member.applied = 1;
      member.set(Condition.UP);
    }
  }

  private void after(int millisMax, Runnable task) {
    loop.schedule(Duration.ofNanos(random.nextLong(millisMax * 1_000_000L)).plus(latency), task);
  }

  @Override
  public Loop loop() {
    return loop;
  }

  @Override
  public CompletableFuture<List<Address>> resolve(Target target) {
    return CompletableFuture.supplyAsync(
        () -> List.of(new Address(target, InetAddress.getLoopbackAddress())), loop);
  }

  @Override
  public CompletableFuture<Connection> connect(Address address, Runnable onLost) {
    return CompletableFuture.supplyAsync(
        () -> new Link(members.get(balancer.applyAsInt(address.target().port()) - 1), onLost),
        loop);
  }

  @Override
  public void close() {}

  final class Member {
    final int id;
    private final List<Link> links = new ArrayList<>();
    private final List<Runnable> frozen = new ArrayList<>();
    private Condition condition = Condition.UP;
    private int applied = 1;
    long cluster = 7;

    /** With a history, it is a gateway that deduplicates writes. */
    long historyId;

    /** The error that all puts get. */
    Status rejection = Status.OK;

    /** It keeps its connections, but fails all calls. */
    boolean isBroken;

    boolean isStalled;

    /** What it adds to the response to a probe that asks for it. */
    Set<String> hints = Set.of();

    int streamsMax = Integer.MAX_VALUE;

    /** With a pause, this is a slow link on which all responses wait behind a large one. */
    int bytesPerMilli;

    Member(int id) {
      this.id = id;
    }

    void set(Condition next) {
      condition = next;
      if (next == Condition.DOWN) {
        frozen.clear();
        List.copyOf(links).forEach(Link::lose);
      } else if (next != Condition.PAUSED) {
        applyUpTo(revision());
        frozen.forEach(loop::execute);
        frozen.clear();
      }
    }

    int connections() {
      return links.size();
    }

    void applyUpTo(int revision) {
      applied = condition == Condition.UP && !isStalled ? Math.max(applied, revision) : applied;
    }

    /** Runs {@code task} unless this member is down; after the pause if it is paused. */
    void run(Runnable task) {
      if (condition == Condition.PAUSED) {
        frozen.add(() -> run(task));
      } else if (condition != Condition.DOWN) {
        task.run();
      }
    }

    ResponseHeader header() {
      return ResponseHeader.newBuilder()
          .setClusterId(cluster)
          .setMemberId(id)
          .setRevision(applied)
          .setRaftTerm(term)
          .build();
    }
  }

  private final class Link implements Connection {
    private final Member member;
    private final Runnable onLost;
    private final Set<Rpc<?, ?>> open = new LinkedHashSet<>();
    private boolean isOpen;

    Link(Member member, Runnable onLost) {
      this.member = member;
      this.onLost = onLost;
      this.isOpen = member.condition != Condition.DOWN;
      member.links.add(this);
    }

    void lose() {
      close();
      loop.execute(onLost);
    }

    @Override
    public <Q, A> Exchange<Q> open(
        MethodDescriptor<Q, A> method, Headers headers, Listener<A> listener) {
      calls++;
      Rpc<Q, A> rpc = new Rpc<>(this, headers, listener);
      rpc.isOnce = method.getFullMethodName().endsWith("Once");
      open.add(rpc);
      if (!isOpen) {
        rpc.end(Status.UNAVAILABLE.withDescription("connection refused"));
      } else if (headers.timeout() != null) {
        loop.schedule(headers.timeout(), () -> rpc.end(Status.DEADLINE_EXCEEDED));
      }
      return rpc;
    }

    @Override
    public int streamsMax() {
      return member.streamsMax;
    }

    @Override
    public long receivedBytes() {
      return member.bytesPerMilli * (loop.nanos() / 1_000_000);
    }

    @Override
    public boolean isOpen() {
      return isOpen;
    }

    @Override
    public void close() {
      isOpen = false;
      member.links.remove(this);
      List.copyOf(open)
          .forEach(rpc -> rpc.end(Status.UNAVAILABLE.withDescription("connection closed")));
    }
  }

  private static final class Watch {
    final WatchCreateRequest request;
    int next;

    Watch(WatchCreateRequest request) {
      this.request = request;
      this.next = (int) request.getStartRevision();
    }
  }

  private final class Rpc<Q, A> implements Connection.Exchange<Q> {
    private final Link link;
    private final Member member;
    private final Connection.Headers headers;
    private final Connection.Listener<A> listener;
    private final Map<Long, Watch> watches = new LinkedHashMap<>();
    private final ArrayDeque<WatchResponse> outbox = new ArrayDeque<>();
    private final ArrayDeque<Q> inbox = new ArrayDeque<>();
    private final ArrayDeque<WatchResponse> creating = new ArrayDeque<>();
    private final List<WatchResponse> held = new ArrayList<>();
    private boolean isPumping;
    private boolean isOnce;

    Rpc(Link link, Connection.Headers headers, Connection.Listener<A> listener) {
      this.link = link;
      this.member = link.member;
      this.headers = headers;
      this.listener = listener;
    }

    /** A request that was sent is executed even if the call has ended since. */
    @Override
    public void send(Q request) {
      if (link.isOpen) {
        inbox.add(request);
        after(3, () -> member.run(() -> handle(inbox.remove())));
      }
    }

    private void handle(Q request) {
      if (member.condition == Condition.NO_LEADER && headers.needsLeader()) {
        end(Status.UNAVAILABLE.withDescription("etcdserver: no leader"));
      } else if (member.isBroken) {
        end(Status.UNAVAILABLE.withDescription("etcdserver: server stopped"));
      } else if (request instanceof KvPb.PutRequest put) {
        onPut(put.getKey().toStringUtf8());
      } else if (request instanceof AuthPb.AuthenticateRequest) {
        loop.schedule(loginTime, () -> respond(AuthPb.AuthenticateResponse.getDefaultInstance()));
      } else if (request instanceof KvPb.RangeRequest range) {
        member.applyUpTo(range.getSerializable() ? 0 : revision());
        respond(KvPb.RangeResponse.newBuilder().setHeader(member.header()).build());
      } else if (request instanceof KvPb.TxnRequest probe) {
        if (member.isStalled && probe.getFailureCount() > 0) {
          return;
        }
        member.applyUpTo(probe.getFailureCount() == 0 ? 0 : revision());
        if (member.historyId != 0) {
          listener.onReplies(Map.of("ticket", "%016x".formatted(member.historyId)));
        }
        member.hints.stream()
            .filter(headers.extensions()::containsKey)
            .forEach(hint -> listener.onReplies(Map.of(hint, "1")));
        respond(KvPb.TxnResponse.newBuilder().setHeader(member.header()).build());
      } else if (request instanceof ClusterPb.MemberListRequest) {
        respond(ClusterPb.MemberListResponse.newBuilder().setHeader(member.header()).build());
      } else if (request instanceof MaintenancePb.StatusRequest) {
        onStatus();
      } else {
        onWatchRequest((WatchRequest) request);
      }
    }

    private void onStatus() {
      statusCalls++;
      if (statusRejection.isOk()) {
        respond(
            MaintenancePb.StatusResponse.newBuilder()
                .setHeader(member.header().toBuilder().setRaftTerm(term - statusLag))
                .setLeader(leader)
                .build());
      } else {
        end(statusRejection);
      }
    }

    private void onPut(String key) {
      if (isOnce && member.historyId == 0) {
        end(Status.UNIMPLEMENTED);
      } else if (!member.rejection.isOk()) {
        end(member.rejection);
      } else {
        int revision =
            isOnce
                ? outcomes.computeIfAbsent(headers.extensions().get("write-id"), id -> put(key))
                : put(key);
        member.applyUpTo(revision);
        respond(
            KvPb.PutResponse.newBuilder()
                .setHeader(member.header().toBuilder().setRevision(revision))
                .build());
      }
    }

    private void onWatchRequest(WatchRequest request) {
      WatchResponse.Builder response = WatchResponse.newBuilder().setHeader(member.header());
      progressRequests += request.hasProgressRequest() ? 1 : 0;
      if (request.hasCreateRequest()) {
        long id = request.getCreateRequest().getWatchId();
        lastWatchStart = request.getCreateRequest().getStartRevision();
        watches.put(id, new Watch(request.getCreateRequest()));
        WatchResponse created = response.setWatchId(id).setCreated(true).build();
        creating.add(created);
        after(random.nextBoolean() ? 1 : 60, () -> member.run(this::confirmCreation));
      } else if (request.hasCancelRequest()) {
        watches.remove(request.getCancelRequest().getWatchId());
      } else if (progressRequestsToDrop > 0) {
        progressRequestsToDrop--;
      } else if (isProgressPerWatch) {
        int millis = 0;
        for (long id : watches.keySet()) {
          WatchResponse progress = response.setWatchId(id).build();
          loop.schedule(Duration.ofMillis(++millis), () -> deliver(progress));
        }
      } else if (watches.values().stream()
          .allMatch(watch ->
              watch.next > member.applied && watch.request.getStartRevision() <= member.applied)) {
        outbox.add(response.setWatchId(-1).build());
      }
      if (!isPumping) {
        isPumping = true;
        pump();
      }
    }

    private void pump() {
      if (member.condition == Condition.NO_LEADER) {
        end(Status.UNAVAILABLE.withDescription("etcdserver: no leader"));
      }
      if (link.open.contains(this)) {
        watches.forEach(this::queueEvents);
        while (!outbox.isEmpty()) {
          deliverOrHold(outbox.remove());
        }
        after(20, () -> member.run(this::pump));
      }
    }

    /** Events wait for the creation of their watch, but a progress response does not. */
    private void deliverOrHold(WatchResponse response) {
      if (creating.stream().anyMatch(created -> created.getWatchId() == response.getWatchId())) {
        held.add(response);
      } else {
        deliver(response);
      }
    }

    private void confirmCreation() {
      deliver(creating.remove());
      List<WatchResponse> waiting = List.copyOf(held);
      held.clear();
      waiting.forEach(this::deliverOrHold);
    }

    private void queueEvents(long id, Watch watch) {
      WatchResponse.Builder response =
          WatchResponse.newBuilder().setHeader(member.header()).setWatchId(id);
      for (; watch.next <= member.applied; watch.next++) {
        if (history.get(watch.next).equals(watch.request.getKey().toStringUtf8())) {
          response
              .addEventsBuilder()
              .getKvBuilder()
              .setKey(watch.request.getKey())
              .setModRevision(watch.next);
        }
      }
      if (response.getEventsCount() > 0) {
        outbox.add(response.build());
      }
    }

    private void respond(Object response) {
      after(
          3,
          () ->
              member.run(() -> {
                deliver(response);
                end(Status.OK);
              }));
    }

    @SuppressWarnings("unchecked") // The type of a request determines that of its response.
    private void deliver(Object response) {
      if (link.open.contains(this)) {
        loop.execute(() -> listener.onResponse((A) response));
      }
    }

    void end(Status status) {
      if (link.open.remove(this)) {
        loop.execute(() -> listener.onEnd(status.isOk() ? null : new CallFailure(status, false)));
      }
    }

    @Override
    public void finish() {}

    @Override
    public void cancel() {
      end(Status.CANCELLED);
    }
  }
}
