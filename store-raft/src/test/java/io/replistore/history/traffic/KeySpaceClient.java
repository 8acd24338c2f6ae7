package io.replistore.history.traffic;

import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.ConflictException;
import io.replistore.api.keyspace.Entry;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Op;
import io.replistore.history.InvariantCheck;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Tags;
import java.util.List;
import java.util.Optional;

/** Appends to the lists of {@link AppendClient}, by compare-and-set in a key space. */
final class KeySpaceClient extends RecipeClient {
  private final GrowingLists lists;

  KeySpaceClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
    this.lists = traffic.shared(GrowingLists.class, GrowingLists::new);
  }

  @Override
  void use(Incarnation incarnation, Coordination recipes) {
    KeySpace<String, String> space =
        recipes.keySpace(InvariantCheck.LISTS, Codec.utf8(), Codec.utf8());
    String name = lists.any(random());
    Optional<Entry<String, String>> found = space.get(name);
    Revision read = found.map(Entry::modRevision).orElse(Revision.ZERO);
    String tag = tag();
    lists
        .longer(found.map(entry -> Tags.content(space.valueOf(entry.value()))), tag)
        .map(list -> Tags.value(tag, list))
        .ifPresent(value ->
            change(
                incarnation,
                () -> space.compareAndSet(name, read, value).orElseThrow(this::rejected),
                List.of(Op.put(space.keyOf(name), space.valueOf(value)))));
  }

  private ConflictException rejected() {
    return new ConflictException(1);
  }
}
