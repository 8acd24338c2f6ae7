package io.replistore.examples.guide;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.InMemoryStore;
import java.util.stream.Stream;

/** The snippets of docs/guide/key-value.md. */
public final class KeyValueGuide {
  private KeyValueGuide() {}

  /** Runs the snippets in the order of the page. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      putAndGet(store);
      range(store);
      paginate(store);
      delete(store);
      readLocally(store);
      scope(store);
    }
  }

  static void putAndGet(ReplicatedStore store) {
    store.kv().put("/config/rate", "100");

    GetResult rate = store.kv().get("/config/rate");
    System.out.println(rate.utf8()); // 100
    System.out.println(store.kv().get("/config/other").exists()); // false

    store.kv().put("/blobs/1", Bytes.of(new byte[] {1, 2, 3}));
  }

  static void range(ReplicatedStore store) {
    store.kv().put("/users/ann", "admin");
    store.kv().put("/users/bob", "viewer");
    store.kv().put("/users/eve", "viewer");

    KeyRange users = KeyRange.prefix("/users/");
    RangeResult result = store.kv().range(users, o -> o.limit(2));
    for (KeyValue user : result.keyValues()) {
      System.out.println(user.keyUtf8()); // /users/ann, /users/bob
    }
    System.out.println(result.more()); // true
    System.out.println(result.count()); // 3
  }

  static void paginate(ReplicatedStore store) {
    Stream<KeyValue> users = store.kv().stream(KeyRange.prefix("/users/"));
    System.out.println(users.filter(user -> user.valueUtf8().equals("viewer")).count()); // 2

    KeyRange all = KeyRange.prefix("/users/");
    RangeResult page = store.kv().range(all, o -> o.limit(2));
    Revision revision = page.revision(); // all pages are from this revision
    while (page.more()) {
      Bytes last = page.keyValues().get(page.keyValues().size() - 1).key();
      page = store.kv().range(all.after(last), o -> o.limit(2).atRevision(revision));
      System.out.println(page.keyValues().get(0).keyUtf8()); // /users/eve
    }
  }

  static void delete(ReplicatedStore store) {
    System.out.println(store.kv().delete("/users/eve").deleted()); // 1

    DeleteResult rest = store.kv().delete(KeyRange.prefix("/users/"), o -> o.withPrevious());
    System.out.println(rest.deleted()); // 2
    System.out.println(rest.previous().get(0).valueUtf8()); // admin

    store.kv().deleteInSteps(KeyRange.prefix("/events/"));
  }

  static void readLocally(ReplicatedStore store) {
    Revision written = store.kv().put("/config/rate", "200").revision();

    // On any member: a local read that includes the write above.
    GetResult rate = store.kv().get("/config/rate", o -> o.serializable().notOlderThan(written));
    System.out.println(rate.utf8()); // 200
  }

  static void scope(ReplicatedStore store) {
    ReplicatedStore team = store.namespace("/team-a/");
    team.kv().put("rate", "7");
    System.out.println(store.kv().get("/team-a/rate").utf8()); // 7

    ReplicatedStore reports = team.readOnly();
    System.out.println(reports.kv().get("rate").utf8()); // 7
  }
}
