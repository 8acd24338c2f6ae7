package io.replistore.gateway;

import io.replistore.api.error.InvalidConfigException;
import java.time.Duration;

/**
 * Authentication options, which apply once authentication is enabled.
 *
 * @param tokenLifetime how long an unused token stays valid
 * @param passwordRounds the work factor of password hashing; applies to passwords set from now on
 */
public record GatewayAuth(Duration tokenLifetime, int passwordRounds) {
  /** Five minutes, as in etcd, and 210,000 rounds, which take a fifth of a second. */
  public static final GatewayAuth DEFAULT = new GatewayAuth(Duration.ofMinutes(5), 210_000);

  /**
   * Validates the options.
   *
   * @throws InvalidConfigException if one is not positive
   */
  public GatewayAuth {
    require("tokenLifetime", tokenLifetime.toString(), tokenLifetime.toMillis() > 0);
    require("passwordRounds", Integer.toString(passwordRounds), passwordRounds > 0);
  }

  private static void require(String name, String value, boolean isPositive) {
    if (!isPositive) {
      throw new InvalidConfigException(name, value, "must be positive");
    }
  }

  /** Returns a copy with another token lifetime. */
  public GatewayAuth withTokenLifetime(Duration lifetime) {
    return new GatewayAuth(lifetime, passwordRounds);
  }

  /** Returns a copy with another work factor for password hashing. */
  public GatewayAuth withPasswordRounds(int rounds) {
    return new GatewayAuth(tokenLifetime, rounds);
  }
}
