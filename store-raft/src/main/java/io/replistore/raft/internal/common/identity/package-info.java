/** The cluster ID, which separates clusters with the same name, and the IDs derived from it. */
@NullMarked
package io.replistore.raft.internal.common.identity;

import org.jspecify.annotations.NullMarked;
