package io.replistore.raft.fault;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.Result;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import io.replistore.history.traffic.Endpoint;
import io.replistore.raft.upgrade.Application;
import io.replistore.raft.upgrade.Application.Step;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A member in a process of its own. */
final class ProcessEndpoint implements Endpoint {
  private static final Duration LOCAL_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

  private final Incarnation incarnation;
  private final MemberProcess process;
  private final RequestLine requests = new RequestLine(new ObjectMapper());
  private final ResponseParser responses;
  private final AtomicLong watches = new AtomicLong();

  ProcessEndpoint(Incarnation incarnation, MemberProcess process) {
    this.incarnation = incarnation;
    this.process = process;
    this.responses = new ResponseParser(incarnation.member());
  }

  @Override
  public Incarnation incarnation() {
    return incarnation;
  }

  @Override
  public Result execute(Request request, Duration timeout) {
    return responses.result(request, process.query(requests.of(request), timeout));
  }

  private JsonNode local(ObjectNode request) {
    return local(request, LOCAL_TIMEOUT);
  }

  private JsonNode local(ObjectNode request, Duration timeout) {
    JsonNode response = process.query(request, timeout);
    if (response.has("error")) {
      throw new UnavailableException(response.toString());
    }
    return response;
  }

  @Override
  public long revision() {
    return local(requests.named("status")).get("rev").asLong();
  }

  boolean isLeader() {
    return local(requests.named("status")).get("is_leader").asBoolean();
  }

  /** Transfers leadership to this member. */
  void lead() {
    local(requests.named("lead"));
  }

  /** Writes that many log entries of 20 KB, and returns the number of snapshots made so far. */
  long fill(int first, int entries) {
    ObjectNode request = requests.named("fill").put("first", first).put("entries", entries);
    return local(request, STEP_TIMEOUT).get("snapshots_made").asLong();
  }

  /** Overwrites a key with a TTL, and leaves a session with a key. */
  void writeLeases() {
    local(requests.named("write_leases"), STEP_TIMEOUT);
  }

  /** What a member holds once it has caught up, and what it took to get there since its start. */
  record Content(long keys, long hash, long leases, long snapshotsInstalled, long repairs) {}

  Content content() {
    JsonNode content = local(requests.named("content"), STEP_TIMEOUT);
    return new Content(
        content.get("keys").asLong(),
        content.get("hash").asLong(),
        content.get("leases").asLong(),
        content.get("snapshots_installed").asLong(),
        content.get("repairs").asLong());
  }

  /** Closes the store gracefully, and leaves its process running. */
  void closeStore() {
    local(requests.named("close"), STEP_TIMEOUT);
  }

  /** Runs a step of the {@link Application} in this member's process. */
  void run(Step step, int turn, Path backups) {
    ObjectNode request =
        requests
            .named("application")
            .put("step", step.name())
            .put("turn", turn)
            .put("backups", backups.toString());
    JsonNode response = process.query(request, STEP_TIMEOUT);
    if (response.has("error")) {
      throw new AssertionError(
          "%s failed in turn %d on %s: %s"
              .formatted(step, turn, incarnation, response.get("msg").asText()));
    }
  }

  @Override
  public Watching watch(KeyRange range, WatchOptions options, WatchListener listener) {
    String id = "w" + watches.incrementAndGet();
    process.onSignal(id, line -> listener.onSignal(responses.signal(line)));
    local(requests.watch(id, range, options));
    return new Watching() {
      @Override
      public void requestProgress() {
        // The process requests progress continuously.
      }

      @Override
      public void close() {
        local(requests.named("cancel").put("wid", id));
      }
    };
  }

  @Override
  public Header backup(Path file) {
    return responses.header(
        local(requests.named("backup").put("file", file.toString()), BACKUP_TIMEOUT));
  }

  @Override
  public Bytes written(Bytes stored) {
    return LongValues.written(stored);
  }

  @Override
  public MemberEnd end() {
    Op all = Op.range(KeyRange.all(), RangeOptions::serializable);
    RangeResult entries = (RangeResult) execute(new Request.Kv(all), LOCAL_TIMEOUT);
    long revision = entries.revision().value();
    JsonNode hash = local(requests.named("hash").put("rev", revision));
    return new MemberEnd(entries.keyValues(), responses.hash(hash, revision));
  }

  void checkRunning() {
    process.checkRunning();
  }

  void kill() {
    process.kill();
  }
}
