/** Software transactional memory: functions that read and write keys atomically. */
@NullMarked
package io.replistore.api.stm;

import org.jspecify.annotations.NullMarked;
