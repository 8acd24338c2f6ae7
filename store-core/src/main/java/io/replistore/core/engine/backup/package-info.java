/** Takes backups of a running member, on request and on a schedule. */
@NullMarked
package io.replistore.core.engine.backup;

import org.jspecify.annotations.NullMarked;
