/**
 * The {@code replistore} CLI, which works on backups and on the data directories of stopped
 * members. Each command is one class; {@link io.replistore.cli.Replistore} is the entry point.
 */
@NullMarked
package io.replistore.cli;

import org.jspecify.annotations.NullMarked;
