/**
 * Reads keys and ranges at one revision, and evaluates compares.
 *
 * <ul>
 *   <li>{@link KeyReader} finds the versions of keys, in a committed view or in a writer's batch.
 *   <li>{@link RangeReader} filters, sorts and limits the entries of an {@link EntryCursor}.
 *   <li>{@link ResponseSize} meters a response, and rejects a response that is too large.
 * </ul>
 *
 * <p><b>Invariant.</b> A read sees exactly one revision. Its result and its metered size do not
 * depend on what is cached, so all members agree on the reads of a transaction.
 */
@NullMarked
package io.replistore.core.internal.store.mvcc.read;

import org.jspecify.annotations.NullMarked;
