package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Elects a leader among several candidates. At each revision of the store at most one candidate is
 * the leader. When the leader resigns or its session ends, the candidate that joined next takes
 * over. See {@link Fenced} for the guarantees and their limits.
 *
 * <p>Most applications call {@link #worker}, which runs the leader's work on a thread and
 * interrupts it when the leadership ends. If the work has its own threads, {@link #join} with a
 * listener instead. Such a candidate needs no thread. All waiting candidates of a process share one
 * watcher on the queue.
 *
 * <p><b>Keys.</b> {@code /coordination/election/NAME/LEASE-NUMBER}, with the value of the
 * candidate, attached to the lease of the session. The candidate whose key was created first is the
 * leader. This is the layout of an election in etcd's concurrency package. Deleting the key of a
 * leader deposes it.
 *
 * <pre>{@code
 * Election election = store.coordination().election("scheduler");
 * LeaderWorker worker = election.worker(leadership -> planUntilInterrupted(leadership));
 * }</pre>
 */
public interface Election {
  /** The name of the election. */
  String name();

  /**
   * Adds a candidate, which campaigns until its candidacy is closed. Does not block; while the
   * store cannot be reached, the candidate keeps retrying. The candidate also retries while the
   * store rejects it, which {@link CandidateListener#onJoinRejected} reports. If the key of the
   * candidate is deleted, it rejoins at the end of the queue. With the default session it also
   * rejoins when the session is lost; a candidacy with your own session ends with that session.
   *
   * @param value what {@link #leader} and {@link #observe} report about the candidate while it
   *     leads
   * @throws NotPermittedException if the store is read-only
   * @throws HoldLostException if the session has already ended
   * @throws StoreClosedException if the store is closed
   */
  Candidacy join(Bytes value, CandidateListener listener);

  /** As {@link #join(Bytes, CandidateListener)}, for the UTF-8 encoding of {@code value}. */
  default Candidacy join(String value, CandidateListener listener) {
    return join(Bytes.utf8(value), listener);
  }

  /** As {@link #join(Bytes, CandidateListener)}, with options. */
  Candidacy join(Bytes value, CandidateListener listener, UnaryOperator<ElectionOptions> options);

  /**
   * As {@link #join(Bytes, CandidateListener, UnaryOperator)}, for the UTF-8 encoding of {@code
   * value}.
   */
  default Candidacy join(
      String value, CandidateListener listener, UnaryOperator<ElectionOptions> options) {
    return join(Bytes.utf8(value), listener, options);
  }

  /**
   * Starts a worker with the default options; see {@link #worker(LeaderHandler, UnaryOperator)}.
   */
  default LeaderWorker worker(LeaderHandler handler) {
    return worker(handler, options -> options);
  }

  /**
   * Adds a candidate that runs {@code handler} while it leads; see {@link LeaderWorker}. Does not
   * block. The candidate's value is the name of this member or client, which the handler can change
   * with {@link Leadership#proclaim}.
   *
   * @throws NotPermittedException if the store is read-only
   * @throws HoldLostException if the session has already ended
   * @throws StoreClosedException if the store is closed
   */
  LeaderWorker worker(LeaderHandler handler, UnaryOperator<ElectionOptions> options);

  /**
   * The leader, from a linearizable read; empty if there is none. Blocks for at most the store's
   * request timeout. The leader may already have changed when this returns.
   *
   * @throws UnavailableException if the store cannot be reached
   * @throws StoreClosedException if the store is closed
   */
  Optional<Leader> leader();

  /**
   * Calls {@code listener} whenever the leader or its value changes, as soon as this member applies
   * the change. Does not block. The values of all candidates are kept in memory for this.
   *
   * @throws StoreClosedException if the store is closed
   */
  Subscription observe(LeaderListener listener);
}
