package dev.usher.gateway.data.relay.exportsplit;

import io.netty.buffer.ByteBuf;

/// The spans or resources of an export that one request takes to one Director.
///
/// @param ordinals for each of its spans in a split by trace, or of its resources in a split by resource, how many
///     come before it in the export
/// @param body a whole request body in the export's format, with the prefix for gRPC. A body of more than 64 KiB is a
///     composite buffer. The owner of the part releases the buffer, and `body.capacity()` bytes of the allowance.
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record SplitPart(int director, int[] ordinals, ByteBuf body) {
    public int items() {
        return ordinals.length;
    }
}
