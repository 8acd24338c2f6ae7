/**
 * Partition groups. There is no coordinator: each participant derives its share from a live view of
 * the group.
 */
@NullMarked
package io.replistore.core.internal.recipes.partition;

import org.jspecify.annotations.NullMarked;
