/** Applies committed Raft entries to the store's state. */
@NullMarked
package io.replistore.raft.internal.data.apply;

import org.jspecify.annotations.NullMarked;
