package dev.usher.foundation.probe;

import java.time.Duration;

/// How long health checks wait. *Immutable.*
///
/// @param slow a target that takes longer is slow
/// @param silence a slow target that does not answer within this time is down; raised to `slow` if it is less
public record ProbeTimeouts(Duration slow, Duration silence) {

    public ProbeTimeouts {
        silence = silence.compareTo(slow) < 0 ? slow : silence;
    }
}
