package io.replistore.api.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A configuration that is stored in the keys under a prefix, as an object of the application's own
 * type. The view is kept up to date automatically.
 *
 * <p><b>Invalid content.</b> If the {@link ConfigReader} rejects the stored values, the last valid
 * configuration stays in effect, and {@link #rejected} and the listeners report why. The member
 * also raises {@link io.replistore.api.cluster.Alarm#CONFIG_REJECTED} until the view is closed. The
 * changes of one transaction are always seen together. Where the log shows a reader's message,
 * stored values of 6 or more characters are masked.
 *
 * <p><b>Restarts.</b> While a view rejects the content, the history keeps the last valid version. A
 * view that opens on invalid content uses the newest version that its reader accepts, from the
 * history or from the last 100 puts that are not compacted. If there is none, {@link #current}
 * throws: the defaults never replace stored values. A client that may not write the history keeps
 * the last valid version in the key that equals the prefix. A view that may write neither relies on
 * other views. If all keys are deleted and the reader rejects the defaults, the last values do not
 * survive a restart.
 *
 * <p><b>The first load.</b> A read waits for it, because the defaults need evidence that nothing is
 * stored. If no leader responds within 1 second, it uses the data of this member or of a client's
 * server, which may be old until the view is {@link #ready}. Without such data:
 *
 * <ul>
 *   <li>A client throws once the request timeout has passed since the view was opened.
 *   <li>A member that knows of a cluster keeps waiting and logs why, because the cluster's recovery
 *       may need its process.
 *   <li>An initial member that knows of no cluster uses the defaults, because the other initial
 *       members may start only after it.
 *   <li>A store with a manual clock throws, and never waits.
 * </ul>
 *
 * <p><b>Changes.</b> {@link #change} validates a change with the reader before writing it. The keys
 * can also be put directly, but that is not validated: invalid content is then rejected by every
 * view that reads it.
 *
 * <p><b>History.</b> Views record the {@linkplain ConfigOptions#historyVersions(int) last 20
 * versions}, including direct writes, under {@code /coordination-history/}; see {@link
 * io.replistore.api.admin.Admin#history}. One view records each change in the background with one
 * write, normally within 3 seconds. After a burst of 60 changes, a view records one version every 5
 * seconds. Views work without the history if they may not write there. They also log keys that no
 * view on this instance reads. A reader that calls {@link ConfigValues#names} counts as reading all
 * keys.
 *
 * <p><b>Threads.</b> Thread-safe; {@link #current} takes no lock. A view is not garbage collected
 * while it is open: end it with {@link #close}, or by closing the store.
 *
 * <pre>{@code
 * try (ConfigView<Limits> config = store.coordination().config("/config/", reader)) {
 *   config.addListener(now -> limiter.setRate(now.value().rate()));
 *   limiter.setRate(config.value().rate());
 *   config.change(edit -> edit.put("rate", "200").put("mode", "slow"));
 * }
 * }</pre>
 *
 * @param <T> the type of the configuration
 */
public interface ConfigView<T> extends AutoCloseable {
  /** The prefix of all keys of the configuration. */
  Bytes prefix();

  /**
   * The last valid configuration, after waiting for the first load.
   *
   * @throws UnavailableException if the reader rejects the content, and no earlier valid
   *     configuration is known; or if the first load has not finished in time
   * @throws LimitExceededException while there are more than 10,000 values, or more than 16 MiB
   */
  ConfigVersion<T> current();

  /** The value of {@link #current}. */
  default T value() {
    return current().value();
  }

  /** Why the latest stored content is invalid; empty if it is valid and in effect. */
  Optional<ConfigRejection> rejected();

  /**
   * Completes when the view has read the content of the store, as it was at some moment after the
   * view was created, and has accepted or rejected it. This waits for a leader. The future may
   * complete on a thread of the store. Every call returns a new future.
   *
   * @return a future that fails with {@link StoreClosedException} if the view or the store is
   *     closed first, and with {@link LimitExceededException} if there are more than 10,000 values,
   *     or more than 16 MiB of them
   */
  CompletableFuture<Void> ready();

  /**
   * Completes when the view has read the content at {@code revision} or later, and has accepted or
   * rejected it; see {@link io.replistore.api.view.LiveView#await}.
   */
  CompletableFuture<Void> await(Revision revision);

  /**
   * Changes any number of values atomically. {@code edit} is given the current content, from a
   * linearizable read, and records the edits. The result is validated by the reader, and is then
   * written only if no value that was read or edited has changed in the meantime. If one that
   * {@code edit} has read or edited has changed, {@code edit} is called again with the new content,
   * up to 20 times in total. If only values that the reader uses have changed, the same edits are
   * validated again, in up to 100 attempts. Blocks, and backs off between attempts as {@link
   * io.replistore.api.stm.Stm} does.
   *
   * <p>A call of {@link ConfigValues#names}, or the use of more names than a transaction can have
   * conditions, counts as reading all values. A concurrent direct delete of a key is then not
   * detected, and the reader may reject what is left, so delete values with this method too. Each
   * change also puts the key that equals the prefix, which is how such changes detect its deletes.
   *
   * @return the new configuration, which {@link #current} returns shortly afterwards
   * @throws ConfigRejectedException if the reader rejects the result; nothing has changed
   * @throws GuardFailedException if a condition of the edit does not hold; nothing has changed
   * @throws ConflictException if another client changed a value in use during every attempt; this
   *     call has changed nothing
   * @throws LimitExceededException if there are {@link io.replistore.api.StoreLimits#txnOpsMax()}
   *     or more edits; nothing has changed
   * @throws NotPermittedException if the store is read-only
   * @throws UnavailableException if the store could not be reached; nothing has changed
   * @throws IndeterminateException if it is not known whether the change was made
   */
  ConfigVersion<T> change(Consumer<ConfigEdit> edit);

  /**
   * Calls {@code listener} for every change from now on, and for the first load if the content is
   * still unknown. To miss none, first add the listener and then call {@link #current}.
   */
  Subscription addListener(ConfigListener<T> listener);

  /** Ends the view; {@link #current} keeps its last value. Closing twice does nothing. */
  @Override
  void close();
}
