package dev.usher.gateway.data.relay.datagram;

import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/// Sets open files aside for the sockets of a replay.
///
/// @param tryTakeSpare takes them only if live traffic has plenty left
public record ReplayFiles(IntPredicate tryTakeSpare, IntConsumer take, IntConsumer release) {}
