/** Thread pools, listener calls, and the handling of threads blocked by application code. */
@NullMarked
package io.replistore.core.internal.common.threads;

import org.jspecify.annotations.NullMarked;
