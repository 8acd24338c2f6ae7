/** The service registry: registration and discovery of service instances. */
@NullMarked
package io.replistore.api.registry;

import org.jspecify.annotations.NullMarked;
