/** The control plane: everything that keeps a member in its cluster. */
@NullMarked
package io.replistore.raft.internal.control;

import org.jspecify.annotations.NullMarked;
