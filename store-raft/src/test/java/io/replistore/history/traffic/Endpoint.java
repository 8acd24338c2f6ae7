package io.replistore.history.traffic;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.Result;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.watch.WatchListener;
import io.replistore.api.watch.WatchOptions;
import io.replistore.history.History.MemberEnd;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** One member, from when it was opened until it is closed or killed. */
public interface Endpoint {
  /** Which one. */
  Incarnation incarnation();

  /** Carries out a request; throws what the store throws. */
  Result execute(Request request, Duration timeout);

  /** Its newest revision, by its own local knowledge. */
  long revision();

  /** Watches. The listener may be called before this returns. */
  Watching watch(KeyRange range, WatchOptions options, WatchListener listener);

  /** Its locks and elections; empty if they cannot be used through this. */
  default Optional<Coordination> coordination() {
    return Optional.empty();
  }

  /**
   * Runs a client as part of the member's process, which may pause or kill it. A killed client runs
   * no catch or finally block, and this method then throws a {@code StoreException}.
   */
  default void host(Runnable client) {
    client.run();
  }

  /** Makes a backup of it. */
  Header backup(Path file);

  /** What a client wrote, for the value that a backup has. */
  default Bytes written(Bytes stored) {
    return stored;
  }

  /** What it holds at its newest revision, by its own local knowledge. */
  MemberEnd end();

  /** A watch that is running. */
  interface Watching extends AutoCloseable {
    /** Asks for a sign that everything until now has been told. */
    void requestProgress();

    @Override
    void close();
  }
}
