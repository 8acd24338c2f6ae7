/** The private fields of Raft messages. */
@NullMarked
package io.replistore.raft.internal.common.extensions;

import org.jspecify.annotations.NullMarked;
