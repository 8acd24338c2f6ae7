/**
 * The replicated state and what observes it. A {@code command} is applied by {@code apply} to the
 * versions in {@code mvcc}, which {@code codec} lays out in {@code storage}. The packages {@code
 * watch} and {@code lease} follow the applied changes.
 *
 * <p>Nothing here knows Raft, recipes or the public store interfaces' implementations.
 */
@NullMarked
package io.replistore.core.internal.store;

import org.jspecify.annotations.NullMarked;
