package io.replistore.api.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.Optional;

/**
 * Elects a leader among several candidates. At each revision of the store at most one candidate
 * leads. When it gives up or its session ends, the candidate that joined next takes over. {@link
 * Fenced} explains what this guarantees and what it cannot guarantee.
 *
 * <p>A candidate costs no thread. All those of a process that wait share one watcher, which follows
 * the queue.
 *
 * <p><b>Keys.</b> {@code /coordination/election/NAME/LEASE-NUMBER}, with the value of the
 * candidate, on the lease of the session. The candidate whose key was created first is the leader.
 * This is the layout of an election in etcd's concurrency package. Deleting the key of a leader
 * deposes it.
 *
 * <pre>{@code
 * Election election = store.coordination().election("scheduler");
 * Candidacy candidacy = election.join("node-a", listener);
 * }</pre>
 */
public interface Election {
  /** The name of the election. */
  String name();

  /**
   * Adds a candidate, which takes part until its candidacy is closed. Does not block; while the
   * store cannot be reached, it keeps trying. It also does so while the store is full, which {@link
   * CandidateListener#onJoinRejected} reports. If the key of the candidate is deleted, it joins
   * again at the end of the queue. If its session is lost, it does the same when it uses the
   * default session, but a candidacy with a session of your own ends with that session.
   *
   * @param value what {@link #leader} and {@link #observe} report about the candidate while it
   *     leads
   * @throws NotPermittedException if the store is read-only
   * @throws HoldLostException if the session has already ended
   * @throws StoreClosedException if the store is closed
   */
  Candidacy join(Bytes value, CandidateListener listener);

  /** The same for the UTF-8 encoding of a text. */
  default Candidacy join(String value, CandidateListener listener) {
    return join(Bytes.utf8(value), listener);
  }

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
