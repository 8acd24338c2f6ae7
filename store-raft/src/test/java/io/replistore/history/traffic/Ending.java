package io.replistore.history.traffic;

import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeResult;
import io.replistore.history.History.End;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Neighbors;
import io.replistore.history.Operation;
import io.replistore.history.Request;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The end of a run, after clients and faults have stopped: all leases expire, and every member and
 * watch reaches the newest revision.
 */
public final class Ending {
  private static final Duration POLL = Duration.ofMillis(100);

  private final Members members;
  private final Recorder recorder;
  private final WholeWatches wholeWatches;
  private final Duration timeout;

  /**
   * @param timeout the limit of each wait; whatever is still missing then fails the checks
   */
  public Ending(Members members, Recorder recorder, WholeWatches wholeWatches, Duration timeout) {
    this.members = members;
    this.recorder = recorder;
    this.wholeWatches = wholeWatches;
    this.timeout = timeout;
  }

  /** Waits, then records the state of the members. */
  public void conclude(String phase) {
    conclude(phase, Neighbors.NONE);
  }

  /** Concludes a run in which other clients may still hold leases. */
  public void conclude(String phase, Neighbors neighbors) {
    awaitOrResume("no key on a lease", () -> !hasKeysOnLeases(neighbors));
    long newest = newestRevision();
    Map<String, MemberEnd> ends = new TreeMap<>();
    for (String name : members.names()) {
      awaitOrResume(name + " at " + newest, () -> revision(name) >= newest);
      members
          .find(name)
          .filter(endpoint -> endpoint.revision() >= newest)
          .ifPresent(endpoint -> ends.put(name, endpoint.end()));
    }
    awaitOrResume("all watches at " + newest, () -> watchesHaveReached(newest));
    recorder.end(new End(phase, recorder.now(), newest, ends, members.names()));
  }

  private void awaitOrResume(String what, Callable<Boolean> condition) {
    try {
      await(what).atMost(timeout).pollDelay(Duration.ZERO).pollInterval(POLL).until(condition);
    } catch (ConditionTimeoutException e) {
      recorder.surprise("timed out waiting for: " + what, e);
    }
  }

  private RangeResult readAll() {
    Operation[] last = new Operation[1];
    // Nothing can be checked without this read, so it may take as long as a busy machine needs.
    await("a read of everything")
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .until(() -> {
          for (String name : members.names()) {
            last[0] = members.find(name).map(this::query).orElse(null);
            if (last[0] != null && last[0].isOk()) {
              return true;
            }
          }
          return false;
        });
    return (RangeResult) last[0].result();
  }

  private Operation query(Endpoint endpoint) {
    Request all = new Request.Kv(Op.range(KeyRange.all()));
    return recorder.query("ending", "ending", endpoint, all, timeout);
  }

  private boolean hasKeysOnLeases(Neighbors neighbors) {
    return readAll().keyValues().stream()
        .anyMatch(entry -> !entry.lease().isNone() && !neighbors.owns().test(entry.key()));
  }

  private long newestRevision() {
    return readAll().revision().value();
  }

  private long revision(String name) {
    return members.find(name).map(Ending::revisionOf).orElse(0L);
  }

  private static long revisionOf(Endpoint endpoint) {
    try {
      return endpoint.revision();
    } catch (StoreException e) {
      return 0;
    }
  }

  private boolean watchesHaveReached(long revision) {
    wholeWatches.refresh();
    boolean all = true;
    for (OpenWatch watch : recorder.openWatches()) {
      if (watch.covered() < revision && watch.resumeFrom().value() <= revision) {
        watch.requestProgress();
        all = false;
      }
    }
    return all;
  }
}
