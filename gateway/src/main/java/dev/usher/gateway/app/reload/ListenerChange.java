package dev.usher.gateway.app.reload;

import dev.usher.foundation.address.BindFailure;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.core.config.listener.ListenerReload;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SourceAddressMode;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.data.delivery.spool.SpoolOwner.ForeignSpoolException;
import dev.usher.gateway.data.server.BoundListener;
import dev.usher.gateway.data.server.DataPlane;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// One change from the running listeners to others, applied whole or not at all. All that can fail comes first: the
/// constructor loads certificates, and [#bind] opens sockets that accept nothing yet.
///
/// An address that stays in use keeps its socket, whichever listener has it next, so no client is refused. *Confined
/// to one thread.*
public final class ListenerChange {
    private static final Logger LOG = System.getLogger(ListenerChange.class.getName());

    private final Dependencies dependencies;
    private final List<Planned> planned = new ArrayList<>();

    /// The running listeners that are removed or replaced.
    private final List<BoundListener> ending;

    /// The ending listeners that had to release their address before a new listener could be bound.
    private final List<BoundListener> released = new ArrayList<>();

    /// The components that a change of listeners needs.
    ///
    /// @param drainTimeout how long the connections of a listener that ends may take to finish
    public record Dependencies(
            DataPlane dataPlane, CertificateReloader certificateReloader, Timers timers, Duration drainTimeout) {}

    /// One listener of the new configuration.
    private static final class Planned {
        private final ListenerSettings settings;

        /// The running listener that is kept and gets these settings; null if a new listener must be bound.
        private final @Nullable BoundListener kept;

        private @Nullable ReloadableCertificates certificates;
        private boolean loadedCertificates;
        private @Nullable BoundListener bound;

        Planned(ListenerSettings settings, @Nullable BoundListener kept) {
            this.settings = settings;
            this.kept = kept;
        }
    }

    ListenerChange(List<BoundListener> running, List<ListenerSettings> next, Dependencies dependencies)
            throws CertificateLoadException {
        this.dependencies = dependencies;
        this.ending = new ArrayList<>(running);
        for (var settings : next) {
            var kept = findEnding(old -> old.settings().name().equals(settings.name())
                    && old.settings().reloadTo(settings) != ListenerReload.NEW_LISTENER);
            ending.remove(kept);
            planned.add(new Planned(settings, kept));
        }
        var inUse = dependencies.certificateReloader.uses();
        try {
            for (var listener : planned) {
                loadCertificates(listener, inUse);
            }
        } catch (CertificateLoadException problem) {
            rollBack();
            throw problem;
        }
    }

    private @Nullable BoundListener findEnding(Predicate<BoundListener> test) {
        return ending.stream().filter(test).findFirst().orElse(null);
    }

    private void loadCertificates(Planned listener, List<CertificateUse> inUse) throws CertificateLoadException {
        var tls = listener.settings.tls();
        if (listener.kept != null
                && Objects.equals(tls, listener.kept.settings().tls())) {
            listener.certificates = listener.kept.certificates();
        } else if (tls != null) {
            var reloader = dependencies.certificateReloader;
            var place = placeOf(listener.settings);
            var loaded = ReloadableCertificates.open(
                    tls, SystemInstantSource.INSTANCE, listener.settings.name().value(), reloader.ticketSecrets());
            listener.certificates = loaded;
            listener.loadedCertificates = true;
            // The files are watched from now on, so that a change before the commit is not missed.
            reloader.add(place, loaded);
            var now = SystemInstantSource.INSTANCE.instant();
            CertificateLoadException.throwIfAny(
                    ValidCertificates.among(inUse, now).refusals(CertificateUse.at(place, loaded.uses()), now));
            var replaced = listener.kept != null
                    ? listener.kept
                    : findEnding(old -> !Collections.disjoint(placeOf(old.settings()), place));
            var earlier = replaced == null ? null : replaced.certificates();
            if (earlier != null) {
                loaded.checkListsAgainst(earlier);
            }
        }
    }

    /// Returns the names that identify a listener for its certificates: its name, and its address unless the port
    /// is 0. A listener has the senders of an earlier listener if it has that listener's name or address.
    private static List<String> placeOf(ListenerSettings settings) {
        var name = "listener " + settings.name();
        return settings.address().port() == 0
                ? List.of(name)
                : List.of(name, settings.address().toString());
    }

    /// Opens the sockets of all new listeners, which accept nothing until [#commit].
    ///
    /// @throws IOException naming the listener that could not be bound; everything is then as before
    void bind() throws IOException {
        // Listeners that interrupt a running one come last, so that a mistake elsewhere interrupts nothing.
        // UDP follows TCP, as its buffers fill from the bind on.
        var added = planned.stream()
                .filter(listener -> listener.kept == null)
                .sorted(Comparator.comparing(listener -> isUdp(listener.settings)))
                .sorted(Comparator.comparing(listener -> findEnding(old -> isInTheWay(old, listener.settings)) != null))
                .toList();
        boolean bound = false;
        try {
            for (var listener : added) {
                checkSourceAddress(listener.settings);
                checkAddressCanBeFreed(listener.settings);
            }
            for (var listener : added) {
                listener.bound = bind(listener);
            }
            bound = true;
        } finally {
            if (!bound) {
                rollBack();
            }
        }
        var next = planned.stream().map(listener -> listener.settings).toList();
        ending.forEach(old -> old.prepareEnd(next));
    }

    /// Throws if the address in `settings` overlaps that of an ending listener with an inherited socket. If systemd
    /// holds that socket too, closing it frees nothing, and the old listener could not get it back.
    private void checkAddressCanBeFreed(ListenerSettings settings) throws IOException {
        var old = findEnding(each -> isInTheWay(each, settings) && each.hasInheritedSocket());
        if (old != null) {
            throw new IOException("listener " + settings.name() + ": " + settings.address() + " overlaps "
                    + old.settings().address() + ", whose socket is from systemd or an earlier process"
                    + " (expected: the same address or another port; otherwise restart the gateway)");
        }
    }

    private void checkSourceAddress(ListenerSettings settings) throws IOException {
        var problem = settings.protocol().sourceAddress() == SourceAddressMode.TRANSPARENT
                ? dependencies.dataPlane.transparentSourceProblem()
                : null;
        if (problem != null) {
            throw new IOException("listener " + settings.name() + ": " + problem);
        }
    }

    private BoundListener bind(Planned listener) throws IOException {
        var settings = listener.settings;
        for (var old : ending) {
            if (isInTheWay(old, settings) && !released.contains(old)) {
                released.add(old);
                old.releaseAddress();
            }
        }
        try {
            return dependencies.dataPlane.bind(
                    settings, listener.certificates, findEnding(old -> passesSocketTo(old.settings(), settings)));
        } catch (ForeignSpoolException cause) {
            throw new IOException("listener " + settings.name() + ": " + cause.getMessage(), cause);
        } catch (IOException cause) {
            var key = "listeners[" + planned.indexOf(listener) + "].address";
            var problem = Objects.requireNonNullElse(
                    BindFailure.describeKnown(settings.address().toString(), key, cause),
                    settings.address() + " (" + cause.getMessage() + ")");
            throw new IOException("listener " + settings.name() + ": " + problem, cause);
        }
    }

    /// Whether the listener `next` takes over the socket of `old`, because it has the same transport and address.
    /// With port 0 the names must be equal too, as such listeners have the same address only in the file.
    private static boolean passesSocketTo(ListenerSettings old, ListenerSettings next) {
        return isUdp(old) == isUdp(next)
                && old.address().equals(next.address())
                && (next.address().port() != 0 || old.name().equals(next.name()));
    }

    /// Whether the addresses differ but cannot both be bound, such as `127.0.0.1:80` and `0.0.0.0:80`.
    private static boolean isInTheWay(BoundListener running, ListenerSettings next) {
        var old = running.settings();
        return isUdp(old) == isUdp(next)
                && !old.address().equals(next.address())
                && old.address().conflictsWith(next.address());
    }

    private static boolean isUdp(ListenerSettings settings) {
        return settings.protocol() instanceof UdpListenerSettings;
    }

    /// Undoes this change: it closes the new sockets and certificates, and lets the listeners that released their
    /// addresses listen again.
    void rollBack() {
        for (var listener : planned) {
            if (listener.bound != null) {
                listener.bound.stopListening();
            }
            if (listener.loadedCertificates && listener.certificates != null) {
                dependencies.certificateReloader.remove(listener.certificates);
                listener.certificates.close();
            }
        }
        ending.forEach(BoundListener::cancelEnd);
        for (var old : released) {
            try {
                old.listenAgain();
            } catch (IOException problem) {
                LOG.log(
                        Level.ERROR,
                        "listener {0} no longer listens, and needs a restart: {1}",
                        old.settings().name(),
                        problem.getMessage());
            }
        }
    }

    /// Starts the new listeners, updates the kept ones and closes the ending ones. Returns the listeners that run
    /// from now on.
    List<BoundListener> commit() {
        var running = new ArrayList<BoundListener>();
        // Two readers of one UDP socket would reorder its datagrams.
        ending.stream().filter(old -> isUdp(old.settings())).forEach(BoundListener::stopListening);
        for (var listener : planned) {
            if (listener.kept == null) {
                Objects.requireNonNull(listener.bound).start();
                running.add(listener.bound);
            } else {
                if (listener.loadedCertificates) {
                    closeCertificatesLater(listener.kept);
                }
                listener.kept.update(listener.settings, listener.certificates);
                running.add(listener.kept);
            }
        }
        for (var old : ending) {
            closeCertificatesLater(old);
            old.close(dependencies.drainTimeout);
        }
        return running;
    }

    /// Stops watching a listener's certificates, and closes them after its handshake timeout. A connection that is
    /// already accepted may still need them until then.
    private void closeCertificatesLater(BoundListener listener) {
        var certificates = listener.certificates();
        if (certificates != null) {
            var timeouts = listener.settings().timeouts();
            dependencies.certificateReloader.remove(certificates);
            dependencies.timers.after(timeouts.untilEndOfHandshake().plusSeconds(1), certificates::close);
        }
    }
}
