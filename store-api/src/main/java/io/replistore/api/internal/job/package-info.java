/** How the meters, the actuator and the console judge a job. Not part of the API. */
@NullMarked
package io.replistore.api.internal.job;

import org.jspecify.annotations.NullMarked;
