/** The leader lease, the promises of the voters behind it, and their release before a transfer. */
@NullMarked
package io.replistore.raft.internal.common.leaderlease;

import org.jspecify.annotations.NullMarked;
