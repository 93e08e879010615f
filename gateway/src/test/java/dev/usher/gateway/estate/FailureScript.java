package dev.usher.gateway.estate;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import java.time.Duration;

/// Kills, stops and drains Directors and kills a sidecar, one after the other, while events are sent. Each
/// step waits for its expected effect, and then lets the load continue. *Confined to the test's thread.*
final class FailureScript {

    static final String KILLED = "director-1";
    static final String STOPPED = "director-2";
    static final String DRAINED = "director-3";

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LOAD_MIN = Duration.ofSeconds(30);
    private static final Duration HOLD = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final TestEstate estate;
    private final EventLoad load;
    private final DirectorStateRecorder states;
    private final Ticker ticker = Ticker.system();

    FailureScript(TestEstate estate, EventLoad load, DirectorStateRecorder states) {
        this.estate = estate;
        this.load = load;
        this.states = states;
    }

    Timeline run() {
        TestEstate.DIRECTORS.forEach(this::awaitTraffic);
        continueLoad(PAUSE);

        long killBegun = now();
        estate.director(KILLED).kill();
        long killDone = now();
        awaitStateChange(KILLED, false, killBegun);
        continueLoad(HOLD);
        long restarted = now();
        estate.startDirector(KILLED);
        awaitReturn(KILLED, restarted);

        long stopBegun = now();
        estate.director(STOPPED).signal("STOP");
        long stopDone = now();
        awaitStateChange(STOPPED, false, stopBegun);
        continueLoad(HOLD);
        long continued = now();
        estate.director(STOPPED).signal("CONT");
        awaitReturn(STOPPED, continued);

        long drainAsked = now();
        runCommand("drain");
        long drainAnswered = now();
        await("drained", () -> state(DRAINED).equals("drained"));
        long drained = now();
        continueLoad(HOLD);
        long undrainAsked = now();
        runCommand("undrain");
        awaitReturn(DRAINED, undrainAsked);
        long undrained = now();

        long sidecarKilled = now();
        estate.sidecar(KILLED).kill();
        await("the sidecar is not connected", () -> connection(KILLED).equals("not_connected"));
        continueLoad(HOLD);
        awaitTraffic(KILLED);
        await(LOAD_MIN + " of load", () -> load.elapsed().compareTo(LOAD_MIN) >= 0);
        return new Timeline(
                killBegun,
                killDone,
                restarted,
                stopBegun,
                stopDone,
                continued,
                drainAsked,
                drainAnswered,
                drained,
                undrainAsked,
                undrained,
                sidecarKilled,
                now());
    }

    private void runCommand(String command) {
        int code = estate.gateway().runCommand(command, DRAINED);
        if (code != 0) {
            throw new AssertionError("usher " + command + " ended with exit code " + code);
        }
    }

    private void awaitReturn(String director, long since) {
        awaitStateChange(director, true, since);
        awaitTraffic(director);
        continueLoad(PAUSE);
    }

    private void awaitStateChange(String director, boolean healthy, long since) {
        await(
                director + (healthy ? " is in the rotation" : " is out of the rotation"),
                () -> states.firstChange(director, healthy, since) != null);
    }

    /// Waits until `director` has answered 50 more events.
    private void awaitTraffic(String director) {
        long before = load.answeredBy(director);
        await(director + " gets traffic", () -> load.answeredBy(director) >= before + 50);
    }

    private void continueLoad(Duration time) {
        var until = load.elapsed().plus(time);
        await(time + " more of load", () -> load.elapsed().compareTo(until) >= 0);
    }

    private static void await(String description, java.util.function.BooleanSupplier condition) {
        Eventually.holds(description, LIMIT, condition);
    }

    private String state(String director) {
        return estate.gateway().adminApi().director(director).getString("state");
    }

    private String connection(String director) {
        return estate.gateway().adminApi().director(director).getString("connection");
    }

    private long now() {
        return ticker.epochMillis();
    }
}
