/**
 * Seeds the directory of a closed member from a backup, or from a surviving member after permanent
 * quorum loss.
 */
@NullMarked
package io.replistore.raft.internal.control.recovery;

import org.jspecify.annotations.NullMarked;
