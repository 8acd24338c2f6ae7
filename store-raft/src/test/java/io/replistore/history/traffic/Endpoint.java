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
  Incarnation incarnation();

  /** Executes a request, and throws what the store throws. */
  Result execute(Request request, Duration timeout);

  /** The newest revision that this member has applied. */
  long revision();

  /** Opens a watch. The listener may be called before this returns. */
  Watching watch(KeyRange range, WatchOptions options, WatchListener listener);

  /** The member's recipes; empty if this endpoint does not support them. */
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

  Header backup(Path file);

  /** Converts a value in a backup to the value that the client wrote. */
  default Bytes written(Bytes stored) {
    return stored;
  }

  /** The member's local state at its newest revision. */
  MemberEnd end();

  /** A watch that is running. */
  interface Watching extends AutoCloseable {
    /** Requests a progress notification. */
    void requestProgress();

    @Override
    void close();
  }
}
