package dev.usher.gateway.fuzz;

import java.util.Arrays;

/// Lets a short input stand for a long one, so that a small corpus reaches the limits of a parser.
final class Repetitions {
    private static final byte ESCAPE = (byte) 0xfe;

    private Repetitions() {}

    /// `0xfe n k` repeats the `n` bytes before it `k` times more; `0xfe 0 k` is the byte `0xfe`.
    ///
    /// @param start how many bytes at the beginning of `data` are left out
    static byte[] expand(byte[] data, int start, int bytesMax) {
        var out = new byte[bytesMax];
        int length = 0;
        int position = start;
        while (position < data.length && length < bytesMax) {
            byte next = data[position++];
            int distance = 0;
            int times = 0;
            if (next == ESCAPE && position + 1 < data.length) {
                distance = Math.min(length, Byte.toUnsignedInt(data[position++]));
                times = Byte.toUnsignedInt(data[position++]);
            }
            if (distance == 0) {
                out[length++] = next;
            }
            for (int i = 0; i < times && length + distance <= bytesMax; i++) {
                System.arraycopy(out, length - distance, out, length, distance);
                length += distance;
            }
        }
        return Arrays.copyOf(out, length);
    }

    /// The size of the pieces in which `bytes` arrive: from 1 up, but larger for long inputs, to keep runs fast.
    static int pieceBytes(byte choice, byte[] bytes) {
        return 1 + Byte.toUnsignedInt(choice) + bytes.length / 512;
    }
}
