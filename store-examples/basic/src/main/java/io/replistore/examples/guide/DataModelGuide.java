package io.replistore.examples.guide;

import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.core.InMemoryStore;

/** The snippets of the data model in docs/guide/key-value.md. */
public final class DataModelGuide {
  private DataModelGuide() {}

  /** Writes a short history, and reads it. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create()) {
      KeyValueStore kv = store.kv(); // an empty store is at revision 1
      kv.put("a", "red"); // revision 2
      kv.put("b", "one"); // revision 3
      kv.put("a", "green"); // revision 4
      kv.delete("a"); // revision 5
      kv.put("a", "blue"); // revision 6

      KeyValue old = kv.get("a", o -> o.atRevision(Revision.of(4))).find().orElseThrow();
      System.out.println(old.valueUtf8()); // green
      System.out.println(old.createRevision()); // 2
      System.out.println(old.modRevision()); // 4
      System.out.println(old.version()); // 2
    }
  }
}
