/**
 * The public API: {@link io.replistore.api.ReplicatedStore} and its value types. Nothing in this
 * package starts a thread or depends on the implementation of the store.
 */
@NullMarked
package io.replistore.api;

import org.jspecify.annotations.NullMarked;
