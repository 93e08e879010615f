package dev.usher.gateway.data.director;

import dev.usher.gateway.core.config.cluster.RetrySettings;
import java.util.concurrent.TimeUnit;

/// Limits retries to a fixed share of the requests, so that they do not overload a failing cluster.
///
/// Every request adds a fraction of a retry, every retry takes one out; a small number is added every
/// second, so that a cluster with little traffic can retry too. Each event loop has its own. *Confined to
/// one event loop.*
public final class RetryBudget {

    private static final long ONE_RETRY = 100 * TimeUnit.SECONDS.toNanos(1);
    private static final int SAVED_SECONDS_MAX = 10;

    private final long perRequest;
    private final long perNano;
    private final long balanceMax;
    private long balance;
    private long lastCreditNanos;

    /// Starts with the retries of one second.
    ///
    /// @param eventLoops how many budgets share `limits.minimumPerSecond()`; each gets at least one a
    /// second
    public RetryBudget(RetrySettings limits, int eventLoops, long nowNanos) {
        int perSecond = limits.minimumPerSecond() == 0 ? 0 : Math.max(1, limits.minimumPerSecond() / eventLoops);
        this.perRequest = ONE_RETRY / 100 * limits.budgetPercent();
        this.perNano = 100L * perSecond;
        this.balanceMax = ONE_RETRY * Math.max(perSecond * SAVED_SECONDS_MAX, limits.budgetPercent());
        this.balance = ONE_RETRY * perSecond;
        this.lastCreditNanos = nowNanos;
    }

    /// Adds the share of one request.
    public void deposit() {
        balance = Math.min(balanceMax, balance + perRequest);
    }

    /// Takes one retry out; false when none is left.
    public boolean tryWithdraw(long nowNanos) {
        long elapsedNanos = Math.clamp(nowNanos - lastCreditNanos, 0, TimeUnit.SECONDS.toNanos(SAVED_SECONDS_MAX));
        lastCreditNanos = nowNanos;
        balance = Math.min(balanceMax, balance + elapsedNanos * perNano);
        if (balance < ONE_RETRY) {
            return false;
        }
        balance -= ONE_RETRY;
        return true;
    }
}
