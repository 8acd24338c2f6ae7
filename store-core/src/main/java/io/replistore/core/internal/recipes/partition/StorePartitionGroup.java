package io.replistore.core.internal.recipes.partition;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.PartitionOptions;
import io.replistore.api.coordination.PartitionOwner;
import io.replistore.api.coordination.PartitionOwnersListener;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.OwnView;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.internal.recipes.runtime.OpenWork;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A partition group on any store. */
public final class StorePartitionGroup implements PartitionGroup {
  private final SessionSource sessions;
  private final PartitionKeys keys;

  public StorePartitionGroup(String name, int count, SessionSource sessions) {
    if (count < 1 || count > COUNT_MAX) {
      throw new InvalidArgumentException(
          "count",
          Integer.toString(count),
          "must be from 1 to "
              + COUNT_MAX
              + "; map several units of work to one partition with partitionOf");
    }
    this.sessions = sessions;
    keys = new PartitionKeys(name, count);
  }

  @Override
  public String name() {
    return keys.name();
  }

  @Override
  public int count() {
    return keys.count();
  }

  @Override
  public Participation join(
      Bytes value, PartitionListener listener, UnaryOperator<PartitionOptions> options) {
    Objects.requireNonNull(listener, "listener");
    if (value.length() > VALUE_BYTES_MAX) {
      throw new InvalidArgumentException(
          "value",
          value.length() + " bytes",
          "must be at most "
              + VALUE_BYTES_MAX
              + " bytes, because it is stored with each partition");
    }
    PartitionOptions chosen =
        Objects.requireNonNull(options.apply(PartitionOptions.DEFAULT), "options");
    sessions.checkPermitted("join");
    sessions.checkUsable();
    Participant participant = new Participant(sessions, keys, value, listener, chosen);
    participant.start();
    if (!(listener instanceof OpenWork.PartOfJob)) {
      sessions.registry().work().add(name(), participant, participant.stopped());
    }
    return participant;
  }

  @Override
  public Map<Integer, PartitionOwner> owners() {
    List<KeyValue> entries = sessions.store().kv().range(keys.owners()).keyValues();
    if (!entries.isEmpty() && PartitionKeys.countIn(entries.getFirst()) != count()) {
      throw new PartitionCountMismatchException(
          name(), count(), PartitionKeys.countIn(entries.getFirst()));
    }
    return ownersIn(entries);
  }

  private Map<Integer, PartitionOwner> ownersIn(Iterable<KeyValue> entries) {
    SortedMap<Integer, PartitionOwner> owners = new TreeMap<>();
    for (KeyValue entry : entries) {
      int partition = keys.partitionIn(entry.key());
      if (partition >= 0 && PartitionKeys.countIn(entry) == count()) {
        owners.put(partition, PartitionKeys.ownerOf(entry));
      }
    }
    return Collections.unmodifiableSortedMap(owners);
  }

  @Override
  public Subscription observe(PartitionOwnersListener listener) {
    Objects.requireNonNull(listener, "listener");
    LiveView view = sessions.store().watch().view(keys.owners(), OwnView.OPTIONS);
    view.addListener(
        new ViewListener() {
          @Override
          public void onChanged(ViewUpdate update) {
            listener.onOwners(ownersIn(update.after()));
          }

          @Override
          public void onReady(ViewSnapshot snapshot) {
            // Otherwise the first listing was a change.
            if (snapshot.isEmpty()) {
              listener.onOwners(Map.of());
            }
          }

          @Override
          public void onClosed(@Nullable StoreException failure) {
            listener.onClosed(failure);
          }
        });
    return view::close;
  }
}
