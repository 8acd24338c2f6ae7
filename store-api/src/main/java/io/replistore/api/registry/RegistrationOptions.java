package io.replistore.api.registry;

import io.replistore.api.coordination.SessionOptions;
import java.time.Duration;
import java.util.Objects;

/**
 * Options for registering a service instance. They also apply to an {@link
 * io.replistore.api.coordination.EphemeralKey}, whose key takes the place of the ID.
 *
 * <pre>{@code
 * registry.register(self, o -> o.ttl(Duration.ofSeconds(5)).replacing());
 * }</pre>
 *
 * @param ttl how long the instance stays registered after its process has died or been partitioned;
 *     see {@link SessionOptions#ttl}
 * @param replaces whether to take over an ID that is in use
 * @param retries whether to keep retrying if the store does not respond at first
 */
public record RegistrationOptions(Duration ttl, boolean replaces, boolean retries) {
  /**
   * A TTL of 15 seconds, which a store's option {@code sessionTtl} replaces; fails if the ID is in
   * use, or the store does not respond.
   */
  public static final RegistrationOptions DEFAULT =
      new RegistrationOptions(SessionOptions.DEFAULT.ttl(), false, false);

  /** Checks that {@code ttl} is not null. */
  public RegistrationOptions {
    Objects.requireNonNull(ttl, "ttl");
  }

  /** Sets how long the instance stays registered after its process has died or been partitioned. */
  public RegistrationOptions ttl(Duration ttl) {
    return new RegistrationOptions(ttl, replaces, retries);
  }

  /**
   * Takes over the ID if it is in use. A process needs this if it restarts with the same ID before
   * its old lease has expired. The previous registration ends with {@link
   * Registration.State#REPLACED}.
   */
  public RegistrationOptions replacing() {
    return new RegistrationOptions(ttl, true, retries);
  }

  /**
   * Keeps retrying in the background if the store does not respond within its request timeout, for
   * example because the application starts before there is a leader. The call then still returns a
   * registration, which is {@link Registration.State#REJOINING} until the instance is discoverable.
   *
   * <p>An ID that is in use may be left from a crash of this process, if its value is equal, if it
   * was registered before this member opened, or if the call began on a member without a leader.
   * The call then observes the other lease for up to 25 s. The call throws if that lease is being
   * renewed, and otherwise returns a registration that waits for the lease to expire. A live owner
   * that is found only later, as with a TTL above 30 s or after an outage, ends the registration
   * with {@link Registration.State#REPLACED}. So listen to its state:
   *
   * <pre>{@code
   * Registration self = registry.register(instance, o -> o.retrying());
   * self.addListener(state -> ready.set(state == Registration.State.REGISTERED));
   * }</pre>
   */
  public RegistrationOptions retrying() {
    return new RegistrationOptions(ttl, replaces, true);
  }
}
