package io.replistore.core.internal.recipes.job.schedule;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.recipes.job.Times;
import io.replistore.core.internal.recipes.job.ownership.JobHost;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What each instance declares about its jobs. Thread-safe.
 *
 * <pre>
 * /coordination/job-instance/NAME/state   running|stopped EPOCH_MILLIS [URL_ENCODED_JOB_ID]...
 * /coordination/job-instance/NAME/plain   the same for plain jobs, which an instance may also have
 * </pre>
 *
 * <p>The key distinguishes an owner that has died before it wrote a record from one of release
 * 0.4.0, which runs jobs without writing any. The IDs are those of the jobs that are disabled or
 * paused on the instance; they distinguish that from downtime.
 */
public final class InstanceStates {
  /** How long a stop waits for the last declaration to be written. */
  public static final Duration STOP_WAIT = Duration.ofSeconds(1);

  private static final Duration RETENTION = Duration.ofDays(3);
  private static final Duration RETRY_AFTER_OUTAGE = Duration.ofSeconds(1);
  private static final Duration RETRY_AFTER_REJECTION = Duration.ofMinutes(1);
  private static final Pattern VALUE = Pattern.compile("(running|stopped) (\\d{1,18})( .*)?");

  /**
   * The declaration of one instance.
   *
   * @param recordingUntil the revision until which the instance has recorded its runs; 0 if never
   */
  record State(long recordingUntil, Instant written, List<String> switchedOff) {
    static final State UNKNOWN = new State(0, Times.NEVER, List.of());

    static State of(KeyValue stored) {
      Matcher value = VALUE.matcher(stored.value().utf8());
      if (!value.matches()) {
        return UNKNOWN;
      }
      return new State(
          value.group(1).equals("running") ? Long.MAX_VALUE : stored.modRevision().value(),
          Instant.ofEpochMilli(Long.parseLong(value.group(2))),
          Stream.of(value.group().split(" ")).skip(2).toList());
    }

    boolean isSwitchedOff(String id) {
      return switchedOff.contains(encoded(id));
    }

    boolean isRunning() {
      return recordingUntil == Long.MAX_VALUE;
    }

    boolean isGone(Instant now) {
      return written.isBefore(now.minus(RETENTION));
    }
  }

  private final JobHost host;
  private final String keyName;
  private final AtomicBoolean isAnnounced = new AtomicBoolean();
  private final AtomicLong refreshes = new AtomicLong();
  private final Set<String> switchedOff = new ConcurrentSkipListSet<>();

  /** Includes the jobs that were switched off in the previous process of this instance. */
  private final Set<String> everSwitchedOff = ConcurrentHashMap.newKeySet();

  /** Writes are chained, so that an earlier state cannot overtake a later one. Never fails. */
  private final AtomicReference<CompletableFuture<Void>> lastWrite =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  InstanceStates(JobHost host, String keyName) {
    this.keyName = keyName;
    this.host = host;
    host.onCloseAwait(() -> isInUse() ? write("stopped") : CompletableFuture.completedFuture(null));
  }

  /** Declares that this instance records its runs. Call it before joining. Does not block. */
  public void announce() {
    if (isAnnounced.compareAndSet(false, true)) {
      refresh();
    }
  }

  /** The job is disabled here, or the application has taken it off the scheduler. */
  public void onSwitchedOff(String id) {
    everSwitchedOff.add(encoded(id));
    if (switchedOff.add(encoded(id))) {
      refresh();
    }
  }

  public void onScheduled(String id) {
    if (switchedOff.remove(encoded(id))) {
      refresh();
    }
  }

  /** Whether the job was switched off on this instance before it was last scheduled. Blocks. */
  boolean wasSwitchedOff(String id) {
    // The previous process's state is either still stored, or in the response to a write.
    boolean isStored = read(host.name()).isSwitchedOff(id);
    Objects.requireNonNull(lastWrite.get()).join();
    return isStored || everSwitchedOff.contains(encoded(id));
  }

  /** Whether an instance that has not declared its stop has the job disabled or paused. Blocks. */
  public static boolean isSwitchedOffOnAny(RecipeStore store, String id, Instant now) {
    return store.kv().stream(RecipeKind.JOB_INSTANCE.all())
        .map(State::of)
        .anyMatch(state -> state.isRunning() && !state.isGone(now) && state.isSwitchedOff(id));
  }

  /** Blocks. */
  State read(String name) {
    return name.isEmpty()
        ? State.UNKNOWN
        : host.store().kv().get(keyOf(name)).find().map(State::of).orElse(State.UNKNOWN);
  }

  boolean isInUse() {
    return isAnnounced.get() || !switchedOff.isEmpty();
  }

  /** Writes the state until that succeeds, or a later call takes over. Does not block. */
  void refresh() {
    long own = refreshes.incrementAndGet();
    var _ =
        host.retry(
            () -> write("running"),
            cause ->
                own == refreshes.get()
                    ? Optional.of(
                        RequestFailures.isUnreached(cause)
                            ? RETRY_AFTER_OUTAGE
                            : RETRY_AFTER_REJECTION)
                    : Optional.empty());
  }

  private CompletableFuture<Void> write(String phase) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    return lastWrite
        .getAndSet(over)
        .thenCompose(turn -> host.store().async().txn(request(phase)))
        .thenAccept(result ->
            result
                .range(0)
                .keyValues()
                .forEach(before -> everSwitchedOff.addAll(State.of(before).switchedOff())))
        .whenComplete((written, failure) -> over.complete(null));
  }

  private TxnRequest request(String phase) {
    Bytes key = keyOf(host.name());
    StringJoiner value = new StringJoiner(" ").add(phase + " " + host.now().toEpochMilli());
    switchedOff.forEach(value::add);
    // An instance that has never had an enabled job has nothing to declare.
    List<Compare> conditions = isAnnounced.get() ? List.of() : List.of(Compare.exists(key));
    return new TxnRequest(
        conditions,
        List.of(Op.get(key), Op.put(key, Bytes.utf8(value.toString()))),
        List.of(Op.get(key)));
  }

  private Bytes keyOf(String name) {
    return RecipeKind.JOB_INSTANCE.keys(name).key(keyName);
  }

  private static String encoded(String id) {
    return URLEncoder.encode(id, StandardCharsets.UTF_8);
  }
}
