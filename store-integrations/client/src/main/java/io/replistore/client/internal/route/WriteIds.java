package io.replistore.client.internal.route;

import io.replistore.api.Revision;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.client.internal.transport.CallFailure;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Gives writes the IDs with which gateways deduplicate their retries. Only used on the loop. */
final class WriteIds {
  private final String session = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  private long sequence;

  /**
   * The attempts of one call. They get new IDs until one may have been applied, and keep that one.
   */
  final class Attempts {
    private @Nullable String id;
    private boolean mayBeApplied;
    private boolean isUnsupported;
    private @Nullable Revision appliedAt;

    /** Prepares an attempt; it has no ID without a ticket, unless it must keep one. */
    void begin(@Nullable Ticket ticket) {
      if (!mayBeApplied) {
        id =
            ticket == null || isUnsupported
                ? null
                : ticket.text() + session + HexFormat.of().toHexDigits(sequence++);
      }
    }

    boolean hasId() {
      return id != null;
    }

    /** Whether an earlier attempt has ended with an unknown outcome. */
    boolean mayBeApplied() {
      return mayBeApplied;
    }

    /**
     * Behind a balancer, any server may get the call. One that would ignore the ID lacks this
     * method.
     */
    <Q, A> MethodDescriptor<Q, A> method(MethodDescriptor<Q, A> plain) {
      return id == null
          ? plain
          : plain.toBuilder().setFullMethodName(plain.getFullMethodName() + "Once").build();
    }

    Map<String, String> extensions(Map<String, String> others) {
      if (id == null) {
        return others;
      }
      Map<String, String> all = new HashMap<>(others);
      all.put(ExtensionNames.WRITE_ID, id);
      return all;
    }

    /** What the caller gets. The rejection of a retry proves nothing about an earlier attempt. */
    RuntimeException outcomeAfter(RuntimeException last) {
      if (appliedAt != null) {
        return new IndeterminateException(
            "the write was applied, but its response is lost", appliedAt, last);
      }
      return mayBeApplied && !(last instanceof IndeterminateException)
          ? new IndeterminateException(
              "the write may have been applied, and its retry failed: " + last.getMessage(), last)
          : last;
    }

    /** Records what {@code failure} proves. Returns true if the ID calls for another attempt. */
    boolean onFailure(CallFailure failure) {
      if (id == null) {
        return false;
      }
      if (failure.isMethodUnavailable()) {
        isUnsupported = true;
        return true;
      }
      String outcome = failure.replies().getOrDefault(ExtensionNames.OUTCOME, "");
      if (outcome.equals("void")) {
        mayBeApplied = false;
        return true;
      }
      if (outcome.matches("[0-7][0-9a-f]{15}")) {
        // One retry helps if the member lagged or its batch was full, but none after a compaction.
        boolean isFirst = appliedAt == null;
        appliedAt = Revision.of(HexFormat.fromHexDigitsToLong(outcome));
        mayBeApplied = true;
        return isFirst;
      }
      return switch (failure.rejection()) {
        case TIMED_OUT, UNKNOWN -> {
          mayBeApplied |= !outcome.equals("skipped");
          yield true;
        }
        case OVERLOADED -> mayBeApplied;
        case COMPACTED, FUTURE_REVISION, KEY_NOT_FOUND, LEASE_NOT_FOUND, LEASE_EXISTS -> {
          mayBeApplied = false; // These come from the log, so all attempts have this outcome.
          yield false;
        }
        default -> false;
      };
    }
  }
}
