/**
 * Tracks lease deadlines while this member is the leader, and proposes expiry. Never changes the
 * store directly.
 */
@NullMarked
package io.replistore.core.lease;

import org.jspecify.annotations.NullMarked;
