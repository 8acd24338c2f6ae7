/** The records of scheduled jobs. */
@NullMarked
package io.replistore.core.recipes.job;

import org.jspecify.annotations.NullMarked;
