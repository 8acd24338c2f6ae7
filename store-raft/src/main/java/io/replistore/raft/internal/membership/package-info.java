/** The application's view of the cluster and its members. */
@NullMarked
package io.replistore.raft.internal.membership;

import org.jspecify.annotations.NullMarked;
