/**
 * The scheduled jobs of the public API, on the job runner that the Spring Boot starter also uses.
 */
@NullMarked
package io.replistore.core.internal.recipes.job.plain;

import org.jspecify.annotations.NullMarked;
