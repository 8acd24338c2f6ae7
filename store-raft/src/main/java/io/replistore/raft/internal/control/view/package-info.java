/** The application's view of the cluster and its members. */
@NullMarked
package io.replistore.raft.internal.control.view;

import org.jspecify.annotations.NullMarked;
