/**
 * The on-disk layout of every key and value.
 *
 * <ul>
 *   <li>{@link RecordCodec} encodes one change of one key, in the table of revisions.
 *   <li>{@link LatestCodec} indexes the newest version of each key, and {@link HistoryCodec} all
 *       versions.
 *   <li>{@link StoreMeta} has the applied index and the revisions, and is written with every
 *       commit.
 * </ul>
 *
 * <p><b>Invariant.</b> Numbers in keys are big-endian, so that the storage's byte order is their
 * order. Every value that has content starts with a layout version, and a decoder rejects a version
 * that is newer than this release.
 */
@NullMarked
package io.replistore.core.internal.store.codec;

import org.jspecify.annotations.NullMarked;
