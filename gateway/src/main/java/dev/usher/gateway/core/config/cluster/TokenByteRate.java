package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;

/// The key `bytes_per_second` of an access token.
public final class TokenByteRate {

    public static final long UNLIMITED = 0;

    private static final long MIN = 1L << 10;
    private static final long MAX = 1L << 34;
    private static final String EXPECTED = "1KiB..16GiB, with unit B, KiB, MiB or GiB, or unlimited";

    public static final Key<Long> KEY = Keys.value(
                    "bytes_per_second", EXPECTED, TokenByteRate::parse, TokenByteRate::format)
            .orElse(UNLIMITED)
            .removable()
            .doc("How much its senders together may send to each gateway in a second.");

    private TokenByteRate() {}

    public static String format(long bytes) {
        return bytes == UNLIMITED ? "unlimited" : DurationAndSizeFormat.format(bytes);
    }

    private static long parse(String text) {
        if (text.equalsIgnoreCase("unlimited")) {
            return UNLIMITED;
        }
        long bytes = DurationAndSizeFormat.parseSize(text);
        if (bytes < MIN || bytes > MAX) {
            throw new IllegalArgumentException("out of range");
        }
        return bytes;
    }
}
