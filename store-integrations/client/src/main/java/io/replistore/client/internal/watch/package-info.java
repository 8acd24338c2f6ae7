/** Watchers that share one stream, and resume on the next. */
@NullMarked
package io.replistore.client.internal.watch;

import org.jspecify.annotations.NullMarked;
