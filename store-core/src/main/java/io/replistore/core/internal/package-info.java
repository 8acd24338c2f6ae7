/**
 * The implementation of {@code store-core}. Nothing here is API.
 *
 * <ul>
 *   <li>{@code engine} assembles a member's store from the four other groups.
 *   <li>{@code frontend} is what members and clients both put around a request, including
 *       namespaces.
 *   <li>{@code recipes} builds sessions, locks, queues and views on a {@code RecipeStore}.
 *   <li>{@code store} is the replicated state: MVCC, watches, leases and their storage.
 *   <li>{@code common} has threads, timers, settings and other helpers.
 * </ul>
 *
 * <p>A group imports only groups that follow it in this list, except that within this module,
 * neither {@code frontend} nor {@code recipes} imports {@code store}.
 */
@NullMarked
package io.replistore.core.internal;

import org.jspecify.annotations.NullMarked;
