/** Binds and checks stored values with Spring Boot's binder. Not part of the API. */
@NullMarked
package io.replistore.spring.internal.config.binding;

import org.jspecify.annotations.NullMarked;
