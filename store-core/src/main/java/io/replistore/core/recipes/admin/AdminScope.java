package io.replistore.core.recipes.admin;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.recipes.session.RecipeKind;
import io.replistore.core.recipes.session.SessionSource;
import io.replistore.core.util.LogText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the admin of each recipe needs: the caller's access, local reads, pages and the log. */
public record AdminScope(SessionSource sessions, AdminOptions options) {
  private static final Logger log = LoggerFactory.getLogger(Admin.class);
  private static final int LOG_CHARS_MAX = 300;

  public ReplicatedStore store() {
    return sessions.part();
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
   * Runs an operation, and logs its result or its failure.
   *
   * @param subject {@code key=value} pairs, with user text {@link #quoted}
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
          result);
      return result;
    } catch (StoreException e) {
      log.warn(
          "admin operation failed operation={} {} user={} reason={}",
          operation,
          subject,
          user,
          quoted(StoreException.describe(e)));
      throw e;
    }
  }

  /** User text that can forge neither a log line nor a field of one. */
  public static String quoted(String text) {
    return '"' + LogText.of(text.replace("\\", "\\\\").replace("\"", "\\\""), LOG_CHARS_MAX) + '"';
  }
}
