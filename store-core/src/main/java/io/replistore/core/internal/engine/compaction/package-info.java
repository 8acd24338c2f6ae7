/** Decides when to compact: by the configured rule, or near the quota. */
@NullMarked
package io.replistore.core.internal.engine.compaction;

import org.jspecify.annotations.NullMarked;
