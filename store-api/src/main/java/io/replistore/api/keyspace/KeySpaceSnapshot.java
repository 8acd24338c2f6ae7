package io.replistore.api.keyspace;

import io.replistore.api.Revision;
import java.util.NavigableMap;

/**
 * The content of a key space at exactly one revision.
 *
 * @param revision the revision of the snapshot; {@link Revision#ZERO} before the view was ready
 * @param map the entries in the order of their encoded keys; unmodifiable. The map reads directly
 *     from the snapshot of the view without copying it, and decodes keys and values whenever they
 *     are accessed. An access to an entry that cannot be decoded throws {@link
 *     io.replistore.api.error.UndecodableException}
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public record KeySpaceSnapshot<K, V>(Revision revision, NavigableMap<K, V> map) {}
