package io.replistore.core.internal.engine.state;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.mvcc.ReadView;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Admits or rejects the engine's requests, by the {@link Availability} that its host has set. */
public final class ServingState {
  private final Host host;

  ServingState(Host host) {
    this.host = host;
  }

  public Availability now() {
    return host.availability();
  }

  /**
   * How long this member has been unable to apply writes; zero while apply works. Does not block.
   */
  public Duration stalledFor() {
    return host.stalledFor();
  }

  public void admit() {
    host.admit();
  }

  /** Why a new request is rejected; null if requests are served. */
  public @Nullable StoreException rejection() {
    admit();
    return now().rejection();
  }

  /** Throws if this member does not serve. */
  public void check() {
    StoreException rejection = rejection();
    if (rejection != null) {
      throw rejection;
    }
  }

  /** Like {@link #check}, for background work that can wait for the end of a repair. */
  public void checkNotStopped() {
    admit();
    Availability now = now();
    StoreException cause = now.isSuspended() ? null : now.failure();
    if (cause != null) {
      throw cause;
    }
  }

  /**
   * Reads the newest state for a client, which may retry if the read hits damage that is repaired.
   */
  <T> T read(MvccStore store, Function<ReadView, T> reader) {
    try {
      return store.read(view -> {
        checkReadable(view.revision());
        return reader.apply(view);
      });
    } catch (CorruptionException e) {
      throw Objects.requireNonNullElse(now().rejection(), e);
    }
  }

  /**
   * Throws if a repair may have produced the state at {@code revision}. A read that was admitted
   * before the repair would otherwise see an empty or partial store.
   */
  public void checkReadable(long revision) {
    Availability now = now();
    if (revision < now.readableFrom()) {
      StoreException reason = now.rejection();
      throw reason != null
          ? reason
          : new UnavailableException("the read was aborted by a repair of this member; retry");
    }
  }
}
