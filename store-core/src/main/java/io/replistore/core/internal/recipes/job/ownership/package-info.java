/**
 * Decides on which instance a job runs: joins elections and partition groups, and hands them over.
 */
@NullMarked
package io.replistore.core.internal.recipes.job.ownership;

import org.jspecify.annotations.NullMarked;
