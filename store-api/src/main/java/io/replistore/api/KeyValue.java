package io.replistore.api;

import io.replistore.api.lease.LeaseId;

/**
 * A key with its value and metadata at some revision.
 *
 * <p>A generation of a key begins with the put that creates it and ends with its delete; a later
 * put begins a new one.
 *
 * <pre>{@code
 * KeyValue entry = store.kv().get("/config/rate").find().orElseThrow();
 * System.out.println(entry.keyUtf8() + " was put " + entry.version() + " times");
 * }</pre>
 *
 * @param key the key, which is never empty
 * @param value the value; it may be empty, which is not the same as absent
 * @param createRevision the revision of the put that began this generation
 * @param modRevision the revision of the latest put
 * @param version the number of puts in this generation, from 1
 * @param lease the lease that the key is attached to, or {@link LeaseId#NONE}
 */
public record KeyValue(
    Bytes key,
    Bytes value,
    Revision createRevision,
    Revision modRevision,
    long version,
    LeaseId lease) {

  /** Returns the key decoded as UTF-8. */
  public String keyUtf8() {
    return key.utf8();
  }

  /** Returns the value decoded as UTF-8. */
  public String valueUtf8() {
    return value.utf8();
  }

  /** Returns the same entry with an empty value, as a keys-only read returns it. */
  public KeyValue withoutValue() {
    return value.isEmpty()
        ? this
        : new KeyValue(key, Bytes.empty(), createRevision, modRevision, version, lease);
  }
}
