/** Decides when a job runs, and records its runs in the store so that the next owner continues. */
@NullMarked
package io.replistore.core.internal.recipes.job.schedule;

import org.jspecify.annotations.NullMarked;
