/** The outcomes of recent commands, by which duplicates in the log are detected. */
@NullMarked
package io.replistore.core.internal.store.mvcc.dedup;

import org.jspecify.annotations.NullMarked;
