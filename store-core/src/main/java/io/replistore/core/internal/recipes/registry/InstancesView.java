package io.replistore.core.internal.recipes.registry;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreException;
import io.replistore.api.registry.ServiceInstance;
import io.replistore.api.registry.ServiceListener;
import io.replistore.api.registry.ServiceView;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.common.threads.ListenerCall;
import io.replistore.core.internal.recipes.view.DiffableSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The instances of a service, over a view of their keys. */
final class InstancesView implements ServiceView {
  private final String service;
  private final LiveView view;
  private final InstanceKeys keys;
  private final InstanceCodec codec;

  /** The instances of the last snapshot that was asked for. */
  private volatile @Nullable Decoded decoded;

  private record Decoded(ViewSnapshot snapshot, InstanceList instances) {}

  InstancesView(String service, LiveView view, InstanceKeys keys) {
    this.service = service;
    this.view = view;
    this.keys = keys;
    this.codec = new InstanceCodec(keys);
  }

  @Override
  public String service() {
    return service;
  }

  @Override
  public List<ServiceInstance> instances() {
    ViewSnapshot snapshot = view.snapshot();
    Decoded known = decoded;
    if (known == null || !known.snapshot().equals(snapshot)) {
      known = new Decoded(snapshot, decode(snapshot, known));
      decoded = known;
    }
    return known.instances();
  }

  /** Decodes only the entries that differ from {@code known}. */
  private InstanceList decode(ViewSnapshot snapshot, @Nullable Decoded known) {
    InstanceList list = InstanceList.EMPTY;
    if (known != null && snapshot instanceof DiffableSnapshot diffable) {
      list = known.instances();
      for (ViewChange change : diffable.changesFrom(known.snapshot())) {
        list = with(list, change.key(), snapshot.get(change.key()));
      }
    } else {
      for (KeyValue entry : snapshot) {
        list = with(list, entry.key(), Optional.of(entry));
      }
    }
    return list;
  }

  private InstanceList with(InstanceList list, Bytes key, Optional<KeyValue> entry) {
    return entry
        .flatMap(codec::decodeOrWarn)
        .map(instance -> list.with(key, instance))
        .orElseGet(() -> list.without(key));
  }

  @Override
  public Optional<ServiceInstance> find(String id) {
    return view.get(keys.of(service, id)).flatMap(codec::decodeOrWarn);
  }

  @Override
  public CompletableFuture<Void> ready() {
    return view.ready().thenAccept(snapshot -> {});
  }

  @Override
  public CompletableFuture<Void> await(Revision revision) {
    return view.await(revision).thenAccept(snapshot -> {});
  }

  @Override
  public Subscription addListener(ServiceListener listener) {
    return view.addListener(new Telling(Objects.requireNonNull(listener, "listener")));
  }

  @Override
  public void close() {
    view.close();
  }

  /**
   * Calls the listener once per instance. A call that throws does not prevent the others, because
   * those changes would never be reported again.
   */
  private final class Telling implements ViewListener {
    private final ServiceListener listener;

    Telling(ServiceListener listener) {
      this.listener = listener;
    }

    @Override
    public void onChanged(ViewUpdate update) {
      for (ViewChange change : update.changes()) {
        switch (change) {
          case ViewChange.Added(var now) -> codec.decodeOrWarn(now).ifPresent(this::up);
          case ViewChange.Removed(var before) -> codec.decodeOrWarn(before).ifPresent(this::down);
          case ViewChange.Changed(var before, var now) -> report(before, now);
        }
      }
    }

    private void report(KeyValue before, KeyValue now) {
      Optional<ServiceInstance> was = codec.decodeOrWarn(before);
      Optional<ServiceInstance> is = codec.decodeOrWarn(now);
      boolean stayed =
          was.isPresent() && is.isPresent() && before.createRevision().equals(now.createRevision());
      if (!stayed) {
        was.ifPresent(this::down);
        is.ifPresent(this::up);
      } else if (!was.equals(is)) {
        call(() -> listener.onChanged(was.get(), is.get()));
      }
    }

    private void up(ServiceInstance instance) {
      call(() -> listener.onUp(instance));
    }

    private void down(ServiceInstance instance) {
      call(() -> listener.onDown(instance));
    }

    private static void call(Runnable call) {
      ListenerCall.run("a service listener", call);
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      listener.onClosed(failure);
    }
  }
}
