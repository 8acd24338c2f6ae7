/**
 * The thread that runs the steps of the control plane, and the resources that they are built on.
 */
@NullMarked
package io.replistore.raft.internal.control.loop;

import org.jspecify.annotations.NullMarked;
