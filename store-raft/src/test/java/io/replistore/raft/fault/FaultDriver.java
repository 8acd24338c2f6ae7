package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.lease.LeaseStatus;
import io.replistore.api.watch.Watcher;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.upgrade.Application;
import io.replistore.raft.upgrade.Application.Step;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.assertj.core.util.Throwables;

/**
 * Runs one member. Each line on standard input is a JSON object: first the configuration, then
 * requests. The requests of one client run in order, and those of different clients concurrently.
 * Each response is a line on standard output, and nothing else is written there. The process exits
 * immediately at the end of the input.
 */
public final class FaultDriver {
  static final String CLUSTER = "fault";
  static final int KEYS_PER_ENTRY = 20;

  private static final int VALUE_BYTES = 1_000;
  private static final String FILLED = "/filled/";
  private static final int PORT_DEFAULT = 7400;
  private static final Duration PROGRESS = Duration.ofMillis(200);

  private final ObjectMapper json = new ObjectMapper();
  private final PrintStream out;
  private final ReplicatedStore store;
  private final Replacing replacing;
  private final Wire wire = new Wire(json);
  private final LockRequests locks;
  private final Map<String, ExecutorService> clients = new ConcurrentHashMap<>();
  private final Map<String, Watcher> watchers = new ConcurrentHashMap<>();
  private final boolean isUpgraded;

  /** Created on first use, because only a rolling upgrade needs it. */
  private Application application;

  private FaultDriver(PrintStream out, JsonNode config) {
    this.out = out;
    this.store = RaftStore.open(configOf(config));
    isUpgraded = config.path("upgraded").asBoolean(true);
    locks = new LockRequests(store, wire);
    replacing = new Replacing(store);
    replacing.start();
    if (joins(config)) {
      replacing.awaitVote();
    }
  }

  private static boolean joins(JsonNode config) {
    return config.path("state").asText().equals("existing");
  }

  /** Runs until the input ends. */
  public static void main(String[] args) throws IOException {
    PrintStream out = System.out;
    System.setOut(System.err);
    ObjectMapper json = new ObjectMapper();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    JsonNode config = json.readTree(in.readLine()).get("config");
    ObjectNode hello = json.createObjectNode().put("hello", config.get("name").asText());
    hello.putArray("pids").add(ProcessHandle.current().pid());
    write(out, hello);
    try {
      FaultDriver driver = new FaultDriver(out, config);
      write(out, json.createObjectNode().put("ready", true));
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        driver.accept(json.readTree(line));
      }
    } catch (RuntimeException | LinkageError e) {
      exit(e);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void exit(Throwable cause) {
    cause.printStackTrace();
    Runtime.getRuntime().halt(1);
  }

  private static RaftStoreConfig configOf(JsonNode config) {
    String ip = config.get("ip").asText();
    Path data = Path.of(config.get("data").asText());
    boolean joins = joins(config);
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName(CLUSTER)
            .self(
                joins
                    ? Replacing.nameOf(config.get("name").asText(), data)
                    : config.get("name").asText(),
                address(config))
            .dataDirectory(data)
            .bindHost(ip)
            .allowPlaintextOutsideLoopback()
            .electionTimeout(Duration.ofMillis(config.path("election_ms").asLong(500)))
            .requestTimeout(Duration.ofMillis(config.path("request_ms").asLong(5000)))
            .snapshotEntries(config.path("snapshot_every").asLong(200))
            .limits(StoreLimits.builder().leaseTtlMin(Duration.ofMillis(500)).build());
    String[] peers = peers(config, joins);
    return (joins ? builder.join(peers) : builder.peers(peers)).build();
  }

  /** The initial members; without this member if it joins them. */
  private static String[] peers(JsonNode config, boolean joins) {
    List<String> peers = new ArrayList<>();
    for (JsonNode peer : config.get("peers")) {
      if (!joins || !peer.get("name").equals(config.get("name"))) {
        peers.add(peer.get("name").asText() + "=" + address(peer));
      }
    }
    return peers.toArray(String[]::new);
  }

  static String address(JsonNode member) {
    return member.get("ip").asText() + ":" + member.path("port").asInt(PORT_DEFAULT);
  }

  private void accept(JsonNode request) {
    clients
        .computeIfAbsent(
            request.path("c").asText(), name -> Executors.newSingleThreadExecutor(Daemon::new))
        .execute(() -> respond(request));
  }

  private static final class Daemon extends Thread {
    Daemon(Runnable task) {
      super(task, "client");
      setDaemon(true);
    }
  }

  private void respond(JsonNode request) {
    CountDownLatch responded = new CountDownLatch(1);
    ObjectNode response;
    try {
      response = execute(request, responded).put("ok", true);
    } catch (StoreException e) {
      response = wire.error(e, e instanceof IndeterminateException);
    } catch (RuntimeException e) {
      response = wire.error(e, true);
    } catch (LinkageError e) {
      // The driver does not fit this release. A missing response would pass as a timeout.
      exit(e);
      throw e;
    }
    write(out, response.put("id", request.get("id").asLong()));
    responded.countDown();
  }

  private static void write(PrintStream out, ObjectNode line) {
    byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
    synchronized (out) {
      out.write(bytes, 0, bytes.length);
      out.flush();
    }
  }

  private ObjectNode execute(JsonNode request, CountDownLatch responded) {
    Duration timeout = Duration.ofMillis(request.path("timeout_ms").asLong(4000));
    return switch (request.get("op").asText()) {
      case "put" -> wire.put(store, request, timeout);
      case "get", "range" -> wire.range(store, request, timeout);
      case "delete" -> wire.delete(store, request, timeout);
      case "txn" -> wire.txn(store, request, timeout);
      case "compact" -> compact(request, timeout);
      case "grant" -> grant(request);
      case "revoke" -> head(store.leases().revoke(lease(request)).header());
      case "keepalive" -> keepAlive(request);
      case "ttl" -> timeToLive(request);
      case "lock" -> locks.lock(request, timeout);
      case "unlock" -> locks.unlock(request);
      case "campaign" -> locks.campaign(request, timeout);
      case "proclaim" -> locks.proclaim(request);
      case "resign" -> locks.resign(request);
      case "leader" -> locks.leader(request);
      case "status" -> status();
      case "stats" -> stats();
      case "hash" -> hash(request);
      case "backup" -> backup(request);
      case "watch" -> watch(request, responded);
      case "cancel" -> cancel(request);
      case "application" -> runApplication(request);
      case "fill" -> fill(request);
      case "write_leases" -> writeLeases();
      case "content" -> content();
      case "close" -> {
        store.close();
        yield json.createObjectNode();
      }
      case "lead" -> {
        store.cluster().transferLeadership(store.cluster().self());
        yield status();
      }
      case "member_remove" -> {
        replacing.remove(request.get("name").asText(), address(request));
        yield status();
      }
      case "member_add" -> {
        replacing.add(request.get("name").asText(), address(request));
        yield status();
      }
      default ->
          throw new InvalidArgumentException("op", request.get("op").asText(), "unsupported");
    };
  }

  private synchronized ObjectNode runApplication(JsonNode request) {
    try {
      if (application == null) {
        application = new Application(store, isUpgraded);
      }
      application.run(
          Step.valueOf(request.get("step").asText()),
          request.get("turn").asInt(),
          Path.of(request.get("backups").asText()));
      return status();
    } catch (RuntimeException | AssertionError | LinkageError e) {
      // Only the message reaches the test.
      String release = isUpgraded ? "this version" : "the release";
      throw new IllegalStateException("with " + release + ": " + Throwables.getStackTrace(e), e);
    }
  }

  /**
   * Writes log entries of equal size, each larger than a block of a table. Concurrent writes would
   * be batched into irregular entries.
   */
  private ObjectNode fill(JsonNode request) {
    int first = request.get("first").asInt();
    Random random = new Random(first);
    for (int entry = first; entry < first + request.get("entries").asInt(); entry++) {
      List<Op> puts = new ArrayList<>();
      for (int i = 0; i < KEYS_PER_ENTRY; i++) {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        puts.add(Op.put(FILLED + "%06d/%02d".formatted(entry, i), Bytes.of(value)));
      }
      store.txn().then(puts).commit();
    }
    return stats();
  }

  /** None of them expires during a test. */
  private ObjectNode writeLeases() {
    Duration day = Duration.ofDays(1);
    store.kv().put("/leased/ttl", "first", o -> o.ttl(day));
    store.kv().put("/leased/ttl", "second", o -> o.ttl(day));
    LeaseId session = store.coordination().openSession(o -> o.ttl(day)).lease();
    store.kv().put("/leased/" + session, "", o -> o.lease(session));
    return status();
  }

  /** Catches up, and reads all that {@link #fill} has written. */
  private ObjectNode content() {
    RangeResult filled = store.kv().range(KeyRange.prefix(FILLED), o -> o.countOnly());
    return stats()
        .put("keys", filled.count())
        .put("hash", store.maintenance().hash(filled.revision()).hash())
        .put("leases", store.leases().list().leases().size())
        .put("repairs", store.monitoring().repairs());
  }

  private ObjectNode head(Header header) {
    return wire.head(header);
  }

  private static LeaseId lease(JsonNode request) {
    return LeaseId.of(request.get("lease").asLong());
  }

  private ObjectNode compact(JsonNode request, Duration timeout) {
    boolean physical = request.path("physical").asBoolean();
    return head(
        store
            .kv()
            .compact(
                Revision.of(request.get("rev").asLong()),
                o -> physical ? o.physically().timeout(timeout) : o.timeout(timeout))
            .header());
  }

  private ObjectNode backup(JsonNode request) {
    return head(store.maintenance().backup(Path.of(request.get("file").asText())).header());
  }

  private ObjectNode grant(JsonNode request) {
    Lease lease = store.leases().grant(Duration.ofMillis(request.get("ttl").asLong()));
    return head(lease.header()).put("lease", lease.id().value()).put("ttl", lease.ttl().toMillis());
  }

  private ObjectNode keepAlive(JsonNode request) {
    Lease lease = store.leases().keepAlive(lease(request));
    return head(lease.header()).put("ttl", lease.ttl().toMillis());
  }

  private ObjectNode timeToLive(JsonNode request) {
    LeaseStatus status = store.leases().timeToLive(lease(request));
    ObjectNode response =
        head(status.header())
            .put("ttl", status.remaining().toMillis())
            .put("granted", status.granted().toMillis());
    status.keys().forEach(key -> response.withArray("keys").add(Wire.text(key)));
    return response;
  }

  private ObjectNode status() {
    StoreStatus status = store.status();
    return json.createObjectNode()
        .put("rev", status.revision().value())
        .put("term", status.term().value())
        .put("is_leader", status.isLeader())
        .put("has_leader", status.leader().isPresent())
        .put("votes", status.role() == Role.LEADER || status.role() == Role.FOLLOWER)
        .put("applied", status.appliedIndex())
        .put("wall_ms", System.currentTimeMillis());
  }

  private ObjectNode stats() {
    StoreMetrics metrics = store.metrics();
    return status()
        .put("leader_changes", metrics.leaderChanges())
        .put("snapshots_made", metrics.snapshots().made())
        .put("snapshots_installed", metrics.snapshots().installed())
        .put("rss", ProcessResources.residentBytes())
        .put("fds", ProcessResources.openFiles());
  }

  private ObjectNode hash(JsonNode request) {
    var hash = store.maintenance().hash(Revision.of(request.get("rev").asLong()));
    return head(hash.header())
        .put("hash", hash.hash())
        .put("compact", hash.compactRevision().map(Revision::value).orElse(0L));
  }

  /** The first event waits until the response is written. */
  private ObjectNode watch(JsonNode request, CountDownLatch responded) {
    String id = request.get("wid").asText();
    ObjectNode response = status();
    long start = request.path("start").asLong();
    Revision from = Revision.of(start > 0 ? start : response.get("rev").asLong() + 1);
    watchers.put(
        id,
        store
            .watch()
            .watch(
                Wire.range(request),
                o -> Wire.options(o, request).from(from).progressEvery(PROGRESS),
                signal -> {
                  await(responded);
                  write(out, wire.signal(id, signal));
                }));
    return response;
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private ObjectNode cancel(JsonNode request) {
    Watcher watcher = watchers.remove(request.get("wid").asText());
    if (watcher != null) {
      watcher.close();
    }
    return status();
  }
}
