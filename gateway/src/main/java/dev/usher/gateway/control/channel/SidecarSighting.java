package dev.usher.gateway.control.channel;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.core.model.DirectorName;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A sidecar that has a stream to a gateway. *Immutable.*
///
/// @param key the end of the digest of the sidecar's public key
/// @param process the random number that identifies the sidecar's process
/// @param gatewayAddress the gateway's own address at which the stream has arrived
record SidecarSighting(DirectorName director, String key, long process, String address, String gatewayAddress) {
    private static final int KEY_LENGTH = 16;
    private static final Pattern LINE = Pattern.compile("(?m)^(\\S+) (\\S+) (\\p{XDigit}{1,16}) (\\S+) (\\S+)");

    SidecarSighting {
        key = key.substring(Math.max(0, key.length() - KEY_LENGTH));
    }

    /// Whether `other` is another process with the same key. Clones of a running machine have equal process numbers,
    /// so their addresses decide. Addresses are compared only on one network path, because a machine may reach each
    /// gateway, and each address of a gateway, from another address.
    boolean sharesKeyWith(SidecarSighting other, boolean sameGateway) {
        boolean samePath = sameGateway && gatewayAddress.equals(other.gatewayAddress);
        return director.equals(other.director)
                && key.equals(other.key)
                && (process != other.process || (samePath && !address.equals(other.address)));
    }

    /// Formats the sighting as one line for the store. Later releases may add words to it.
    String format() {
        return director + " " + key + " " + Long.toHexString(process) + " " + address + " " + gatewayAddress + "\n";
    }

    /// Parses the lines that [#format] has written, and ignores all other lines.
    static Set<SidecarSighting> parse(String lines) {
        return LINE.matcher(lines)
                .results()
                .filter(line -> NameSyntax.isValid(line.group(1)))
                .map(line -> new SidecarSighting(
                        new DirectorName(line.group(1)),
                        line.group(2),
                        HexFormat.fromHexDigitsToLong(line.group(3)),
                        line.group(4),
                        line.group(5)))
                .collect(Collectors.toUnmodifiableSet());
    }
}
