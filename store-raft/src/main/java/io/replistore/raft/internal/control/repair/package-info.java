/** Self-repair: a damaged member moves its data aside and copies it from the other members. */
@NullMarked
package io.replistore.raft.internal.control.repair;

import org.jspecify.annotations.NullMarked;
