package dev.usher.gateway.data.state;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.ListenerDevices;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// The accounts of one listener, up to a limit.
///
/// In a full table a new source replaces an unused account: one of a Device that has been gone for a week, or else the
/// oldest that is not established. So forged addresses replace each other, and never a Device that sends regularly or
/// has just fallen silent.
///
/// *Thread-safe:* one lock, taken for a constant time when a connection or session starts and ends.
final class ListenerAccountTable {

    private static final long GONE_NANOS = TimeUnit.DAYS.toNanos(7);

    private final ListenerName listener;
    private final int accountsMax;
    private final Ticker ticker;

    /// Concurrent, so that [#read] needs no lock.
    private final ConcurrentHashMap<IpAddress, DeviceAccount> accounts = new ConcurrentHashMap<>();

    // Accounts without a connection or session, in the order of their release.
    private final LinkedHashSet<DeviceAccount> unusedNew = new LinkedHashSet<>();
    private final LinkedHashSet<DeviceAccount> unusedEstablished = new LinkedHashSet<>();

    private final LongAdder notTracked = new LongAdder();
    private final LongAdder replaced = new LongAdder();

    ListenerAccountTable(ListenerName listener, int accountsMax, Ticker ticker) {
        this.listener = listener;
        this.accountsMax = accountsMax;
        this.ticker = ticker;
    }

    synchronized DeviceAccount acquire(IpAddress source) {
        var account = accounts.get(source);
        if (account == null) {
            if (accounts.size() >= accountsMax && !makeRoom()) {
                notTracked.increment();
                return DeviceAccount.NOT_TRACKED;
            }
            account = new DeviceAccount(this, source);
            accounts.put(source, account);
        }
        unusedNew.remove(account);
        unusedEstablished.remove(account);
        account.users = account.users + 1;
        return account;
    }

    private boolean makeRoom() {
        boolean oldestIsGone = !unusedEstablished.isEmpty()
                && ticker.nanos() - unusedEstablished.getFirst().lastSeenNanos() >= GONE_NANOS;
        var candidates = oldestIsGone ? unusedEstablished : unusedNew;
        if (candidates.isEmpty()) {
            return false;
        }
        accounts.remove(candidates.removeFirst().source);
        replaced.increment();
        return true;
    }

    synchronized void release(DeviceAccount account) {
        account.users = account.users - 1;
        if (account.users > 0) {
            return;
        }
        if (account.hasData()) {
            (account.isEstablished() ? unusedEstablished : unusedNew).add(account);
        } else {
            accounts.remove(account.source, account);
        }
    }

    /// Leaves out sources that have connected and sent nothing, such as health checks.
    ListenerDevices read() {
        long nowNanos = ticker.nanos();
        long nowEpochMillis = ticker.epochMillis();
        // A source that is replaced and added again during the iteration may come twice.
        var devices = new HashMap<IpAddress, DeviceStatus>();
        for (var account : accounts.values()) {
            var status = account.status(listener, nowNanos, nowEpochMillis);
            if (status != null) {
                devices.put(account.source, status);
            }
        }
        return new ListenerDevices(listener, List.copyOf(devices.values()), notTracked.sum(), replaced.sum());
    }
}
