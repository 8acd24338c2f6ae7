/** Meters that the Spring Boot starter also binds. Not part of the API. */
@NullMarked
package io.replistore.micrometer.internal;

import org.jspecify.annotations.NullMarked;
