/** The records of scheduled jobs. */
@NullMarked
package io.replistore.core.internal.recipes.job;

import org.jspecify.annotations.NullMarked;
