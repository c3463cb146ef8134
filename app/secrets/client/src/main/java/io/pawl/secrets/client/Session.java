// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.client;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pawl.domain.fault.Fault;
import io.pawl.domain.fault.Kind;
import io.pawl.domain.fault.LogError;
import io.pawl.domain.fault.RequestError;
import io.pawl.operator.Call;
import io.pawl.operator.OperatorWording;
import io.pawl.operator.TokenSource;
import io.pawl.secrets.api.Problems;
import java.lang.System.Logger.Level;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Obtains a token from a {@link Login} and keeps it valid. Thread-safe.
 *
 * <p>A background thread renews the token even while the client is idle, because the credential may
 * be good for only one login. Requests never wait for a renewal while they have a token.
 */
final class Session implements TokenSource {
  private static final System.Logger LOG = System.getLogger(Session.class.getName());

  private final Login login;
  private final Function<Call, HttpResponse<byte[]>> send;
  private final Duration timeout;
  private final AtomicReference<@Nullable Lease> current = new AtomicReference<>();

  /** Held during a login or renewal, so that concurrent requests share its token. */
  private final Lock lock = new ReentrantLock();

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1,
          new ThreadFactoryBuilder().setNameFormat("pawl-token-renewal").setDaemon(true).build(),
          new ThreadPoolExecutor.DiscardPolicy());

  /** A token and its TTL in seconds, which is 0 if it never expires. */
  private record Lease(String clientToken, long leaseDuration) {
    Duration ttl() {
      return Duration.ofSeconds(leaseDuration);
    }

    /** Omits the token. */
    @Override
    public String toString() {
      return "lease of " + ttl();
    }
  }

  private record LeaseResponse(Lease auth) {}

  /**
   * Creates a session, which does not log in until it is asked for a token.
   *
   * @param send sends a request with retries, and adds no token to it
   * @param timeout how long to wait for another thread's login
   */
  Session(Login login, Function<Call, HttpResponse<byte[]>> send, Duration timeout) {
    this.login = login;
    this.send = send;
    this.timeout = timeout;
  }

  /** Returns the current token, logging in if there is none. */
  @Override
  public String token() {
    Lease lease = current.get();
    return (lease != null ? lease : awaitLogin()).clientToken();
  }

  @Override
  public boolean canReplaceToken() {
    return true;
  }

  @Override
  public void discardTokenOf(Call rejected) {
    Lease lease = current.get();
    if (lease != null && rejected.hasToken(lease.clientToken())) {
      current.compareAndSet(lease, null);
    }
  }

  private Lease awaitLogin() {
    if (!Uninterruptibles.tryLockUninterruptibly(lock, timeout)) {
      throw OperatorWording.INSTANCE.applyTo(
          LogError.NO_LEADER.fault("The login did not complete in time."));
    }
    try {
      Lease lease = current.get();
      if (lease == null) {
        lease = logIn();
        adopt(lease);
      }
      return lease;
    } finally {
      lock.unlock();
    }
  }

  private Lease logIn() {
    return parse(send.apply(login.request()));
  }

  /** Returns empty if the renewal is refused, or if the token's maximum TTL cuts it short. */
  private Optional<Lease> renew(Lease lease) {
    Call renewal = Calls.vaultPost("auth/token/renew-self", Map.of());
    HttpResponse<byte[]> response = send.apply(renewal.withToken(lease.clientToken()));
    return response.statusCode() / 100 == 4
        ? Optional.empty()
        : Optional.of(parse(response)).filter(it -> it.leaseDuration() >= lease.leaseDuration());
  }

  private static Lease parse(HttpResponse<byte[]> response) {
    return Problems.bodyOrThrow(LeaseResponse.class, response).auth();
  }

  private void adopt(Lease lease) {
    current.set(lease);
    if (!lease.ttl().isZero()) {
      scheduleRefresh(lease, lease.ttl().dividedBy(2));
    }
  }

  private void scheduleRefresh(Lease lease, Duration delay) {
    timer.getQueue().clear(); // Drops the refresh of a discarded token.
    var unused = timer.schedule(() -> refresh(lease), delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Renews or replaces the token. On failure, the old token stays in use until it is rejected. */
  private void refresh(Lease lease) {
    lock.lock();
    try {
      if (lease.equals(current.get())) {
        adopt(renew(lease).orElseGet(this::logIn));
      }
    } catch (RuntimeException e) {
      if (!timer.isShutdown()) {
        LOG.log(Level.WARNING, "Failed to renew or replace the Pawl token.", e);
      }
      if (!(e instanceof Fault fault) || isTransient(fault)) {
        scheduleRefresh(lease, lease.ttl().dividedBy(10));
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Whether a retry may succeed. That includes an unexpected response, which usually comes from a
   * load balancer that has no healthy member.
   */
  private static boolean isTransient(Fault fault) {
    return fault.sentinel().kind().retry() != Kind.Retry.NEVER
        || fault.sentinel() == RequestError.REQUEST_MALFORMED;
  }

  /** Stops renewing the token, which stays valid until it expires. */
  @Override
  public void close() {
    timer.shutdownNow();
  }
}
