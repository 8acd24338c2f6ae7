/** Backups: their content, options, schedules and restore options. */
@NullMarked
package io.replistore.api.backup;

import org.jspecify.annotations.NullMarked;
