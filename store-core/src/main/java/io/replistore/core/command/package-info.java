/** The commands that are replicated through the log, and their outcomes. */
@NullMarked
package io.replistore.core.command;

import org.jspecify.annotations.NullMarked;
