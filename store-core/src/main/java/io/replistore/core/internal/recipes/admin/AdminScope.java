package io.replistore.core.internal.recipes.admin;

import static io.replistore.api.internal.MessageText.quoted;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.recipes.runtime.KeyReads;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the admin of each recipe needs: the caller's access, local reads, pages and the log. */
public record AdminScope(SessionSource sessions, AdminOptions options) {
  private static final Log log = Slf4jLog.of(Admin.class);

  public RecipeStore store() {
    return sessions.store();
  }

  public boolean mayRead(KeyRange keys) {
    return options.readable().test(keys);
  }

  public void checkRead(String operation, KeyRange keys) {
    if (!mayRead(keys)) {
      throw denied(operation, keys, "read");
    }
  }

  public void checkWrite(String operation, KeyRange keys) {
    sessions.checkPermitted(operation);
    checkRead(operation, keys);
    if (!options.writable().test(keys)) {
      throw denied(operation, keys, "write");
    }
  }

  private NotPermittedException denied(String operation, KeyRange keys, String access) {
    return new NotPermittedException(
        operation,
        "range " + keys + ", which the user " + quoted(options.user()) + " may not " + access);
  }

  /** A lower bound of the time since {@code revision} was committed. */
  public Duration ageOf(Revision revision) {
    return sessions.context().ages().ageOf(revision.value()).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Reads local data lazily. */
  public Stream<KeyValue> stream(KeyRange keys) {
    return store().kv().stream(keys, RangeOptions::serializable);
  }

  /** The first {@code limit} keys in the local data, without their values. */
  public List<KeyValue> firstKeys(KeyRange keys, int limit) {
    return store().kv().stream(keys, o -> o.serializable().keysOnly().limit(limit)).toList();
  }

  /**
   * A page of the readable recipes of a kind. It seeks from name to name, so large recipes cost no
   * more than small ones.
   *
   * @param describe returns the item for a name; empty omits it
   */
  public <T> Page<T> page(
      RecipeKind kind, PageOptions page, Function<String, Optional<T>> describe) {
    List<T> items = new ArrayList<>();
    String last = "";
    RecipeNames names = new RecipeNames(this::firstKeys, kind, page);
    for (String name = names.next(); name != null; name = names.next()) {
      Optional<T> item = mayRead(kind.keys(name).all()) ? describe.apply(name) : Optional.empty();
      if (item.isPresent()) {
        if (items.size() == page.limit()) {
          return new Page<>(items, Optional.of(last));
        }
        items.add(item.get());
        last = name;
      }
    }
    return new Page<>(items, Optional.empty());
  }

  /**
   * A page of the keys in a directory.
   *
   * @param related returns another key for an ID; the ID is omitted if that was deleted meanwhile
   * @param describe returns the item for an entry of the directory, and that of its related key
   */
  public <T> Page<T> page(
      RecipeKeys directory,
      PageOptions page,
      Function<String, Bytes> related,
      BiFunction<KeyValue, KeyValue, T> describe) {
    KeyRange matching = KeyRange.prefix(directory.key(page.prefix()));
    Bytes end = Objects.requireNonNull(matching.endExclusive());
    Bytes from = Collections.max(List.of(matching.start(), directory.key(page.after() + '\0')));
    List<KeyValue> entries =
        from.compareTo(end) >= 0
            ? List.of()
            : store().kv().stream(
                    KeyRange.closedOpen(from, end), o -> o.serializable().limit(page.limit() + 1L))
                .toList();
    List<T> items =
        new KeyReads(store()::txn, o -> o)
            .read(
                entries.stream().limit(page.limit()).toList(),
                entry -> related.apply(directory.rest(entry.key())),
                describe);
    return new Page<>(
        items,
        entries.size() > page.limit()
            ? Optional.of(directory.rest(entries.get(page.limit() - 1).key()))
            : Optional.empty());
  }

  /**
   * Runs an operation, and logs its result or its failure.
   *
   * @param subject {@code key=value} pairs, with user text {@link MessageText#quoted}
   */
  public <T> T logged(String operation, String subject, Supplier<T> action) {
    String user = quoted(options.user());
    try {
      T result = action.get();
      log.warn(
          "admin operation completed operation={} {} user={} result={}",
          operation,
          subject,
          user,
          result instanceof AdminOutcome<?> outcome ? outcome.result() : result);
      return result;
    } catch (StoreException e) {
      log.warn(
          "admin operation failed operation={} {} user={} reason={}",
          operation,
          subject,
          user,
          quoted(reason(e)));
      throw e;
    }
  }

  /**
   * The subject has the arguments. Any other invalid value is a stored one, and may be a secret.
   */
  private static String reason(StoreException failure) {
    return failure instanceof InvalidArgumentException invalid
        ? invalid.name() + " " + invalid.requirement()
        : StoreException.describe(failure);
  }
}
