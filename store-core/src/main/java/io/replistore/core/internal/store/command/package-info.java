/** The commands that are replicated through the log. */
@NullMarked
package io.replistore.core.internal.store.command;

import org.jspecify.annotations.NullMarked;
