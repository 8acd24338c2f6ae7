/**
 * Tracks lease deadlines while this member is the leader, and proposes expiry. Never changes the
 * store directly.
 */
@NullMarked
package io.replistore.core.internal.store.lease;

import org.jspecify.annotations.NullMarked;
