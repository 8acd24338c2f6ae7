package io.replistore.core.internal.recipes.topic;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Op;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicOptions;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.topic.TopicSubscription;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.runtime.RevisionStamps;
import io.replistore.core.internal.recipes.runtime.UnhandledEnds;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** A topic whose messages are keys, in the order in which these were created. */
public final class StoreTopic<T> implements Topic<T> {
  private final String name;
  private final ReplicatedStore store;
  private final Bytes namespace;
  private final TopicKeys keys;
  private final Codec<T> codec;
  private final RecipeContext context;
  private final TopicRetention retention;

  /** A random publisher ID, which makes this instance's keys unique. */
  private final long publisher = UUID.randomUUID().getMostSignificantBits();

  private final AtomicLong numbers = new AtomicLong();

  /**
   * The topic with that name.
   *
   * @param store the application's view, whose watchers may call its listeners
   * @param recipeStore the same scope, for retention
   * @throws InvalidArgumentException if {@code name} is empty
   */
  public StoreTopic(
      String name,
      ReplicatedStore store,
      RecipeStore recipeStore,
      Codec<T> codec,
      TopicOptions options,
      RecipeContext context) {
    this.name = name;
    this.store = store;
    this.namespace = recipeStore.prefix();
    this.keys = new TopicKeys(RecipeKind.TOPIC.keys(name).directory());
    this.codec = Objects.requireNonNull(codec, "codec");
    this.context = context;
    this.retention = new TopicRetention(name, recipeStore, keys, options, context);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Revision publishAll(List<? extends T> messages) {
    if (messages.isEmpty()) {
      throw new InvalidArgumentException("messages", "", "must not be empty");
    }
    if (messages.size() > retention.batchSizeMax()) {
      throw new LimitExceededException(
          "messagesTogetherMax", messages.size(), retention.batchSizeMax());
    }
    List<Bytes> values = new ArrayList<>(messages.size());
    messages.forEach(message -> values.add(codec.encode(message)));
    long first = numbers.getAndAdd(values.size());
    String stamp = RevisionStamps.next(context.revision().getAsLong());
    List<Op> puts = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      puts.add(Op.put(keys.message(stamp, publisher, first + i), values.get(i)));
    }
    Revision revision = commit(puts);
    retention.onPublished(values.size(), revision);
    return revision;
  }

  private Revision commit(List<Op> puts) {
    try {
      return store.txn().then(puts.toArray(Op[]::new)).commit().revision();
    } catch (NoSpaceException e) {
      retention.onStoreFull();
      throw e;
    }
  }

  @Override
  public TopicSubscription subscribe(TopicStart start, TopicListener<T> listener) {
    Objects.requireNonNull(listener, "listener");
    UnhandledEnds.Delivery delivery =
        context.ends().add(TopicFeed.KIND, namespace, keys.messages());
    TopicFeed<T> feed = new TopicFeed<>(store, keys, codec, context, listener, delivery);
    store.status(); // checks that the store is open
    switch (Objects.requireNonNull(start, "start")) {
      case TopicStart.Now _ -> feed.startNow();
      case TopicStart.From(var revision) -> feed.startAt(revision);
      case TopicStart.Oldest _ -> feed.startAtOldest();
    }
    delivery.onOpened();
    return feed;
  }
}
