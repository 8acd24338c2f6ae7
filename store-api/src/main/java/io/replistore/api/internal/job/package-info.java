/** How the meters, the actuator and the console find and judge jobs. Not part of the API. */
@NullMarked
package io.replistore.api.internal.job;

import org.jspecify.annotations.NullMarked;
