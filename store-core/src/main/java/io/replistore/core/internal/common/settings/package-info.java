/** The {@code replistore.*} properties, shared by the builders and the Spring Boot starter. */
@NullMarked
package io.replistore.core.internal.common.settings;

import org.jspecify.annotations.NullMarked;
