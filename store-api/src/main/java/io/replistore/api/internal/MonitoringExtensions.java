package io.replistore.api.internal;

import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.CertificateStatus;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.Subscription;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * What a gateway shares with its store: the memory budget, and the check of certificates. Only for
 * Replistore's own modules: it may change in any release.
 */
public interface MonitoringExtensions {
  /** Returns the extensions of {@code monitoring}. A wrapper has no budget, and checks nothing. */
  static MonitoringExtensions of(Monitoring monitoring) {
    return monitoring instanceof MonitoringExtensions own
        ? own
        : new MonitoringExtensions() {
          @Override
          public long gatewayMemoryBytes() {
            return 0;
          }

          @Override
          public Subscription monitorCertificates(String use, Supplier<SSLContext> contexts) {
            return () -> {};
          }
        };
  }

  /**
   * Returns the share of this member's {@code memoryBytes} that an etcd gateway may use, in bytes.
   */
  long gatewayMemoryBytes();

  /**
   * Adds the certificates of {@code contexts} to {@link Monitoring#certificates}, so that their
   * expiry is logged and raises {@link Alarm#CERTIFICATE_EXPIRING} and {@link
   * Alarm#CERTIFICATE_EXPIRED}. An etcd gateway calls this for its own.
   *
   * @param use becomes {@link CertificateStatus#use}
   * @param contexts returns the current context; called before this method returns, and then every
   *     10 seconds on a thread that may block
   * @return a subscription to close to end the monitoring
   */
  Subscription monitorCertificates(String use, Supplier<SSLContext> contexts);
}
