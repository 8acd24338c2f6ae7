/**
 * The small facts that a member keeps beside its data. {@link Note} lists them, and {@link Notes}
 * stores them.
 */
@NullMarked
package io.replistore.raft.internal.common.notes;

import org.jspecify.annotations.NullMarked;
