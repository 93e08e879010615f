package dev.usher.gateway.core.config;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.net.IpRange;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parsed body of an API request that creates or changes a Device. Null stands for a value that the request
/// does not contain.
///
/// @param addressGiven whether the request contains `address`, be it as `null`
/// @param assignmentGiven whether the request contains `director` or `cluster`, be it as `null`
public record DeviceRequestBody(
        @Nullable String name,
        @Nullable String type,
        boolean addressGiven,
        @Nullable String address,
        boolean assignmentGiven,
        @Nullable DirectorName director,
        @Nullable ClusterName cluster) {

    private static final Pattern TYPE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} ._/+-]{0,63}");
    private static final Pattern ADDRESS = Pattern.compile("[0-9A-Fa-f.:]{2,45}");
    private static final IpAddress BROADCAST = IpAddress.v4(0xffff_ffff);
    private static final String TYPE_EXPECTED =
            "1 to 64 letters, digits, spaces, '.', '_', '/', '+' or '-', the first one a letter or digit";

    /// Reads a request that creates a Device.
    public static DeviceRequestBody create(ConfigSection section) {
        var name = section.value("name", NameSyntax.EXPECTED, DeviceRequestBody::parseName)
                .orNull();
        return read(
                section,
                name,
                section.value("type", TYPE_EXPECTED, DeviceRequestBody::parseType)
                        .orNull());
    }

    /// Reads a request that changes a Device.
    public static DeviceRequestBody update(ConfigSection section) {
        var name = section.optional("name", NameSyntax.EXPECTED, DeviceRequestBody::parseName);
        return read(section, name, section.optional("type", TYPE_EXPECTED, DeviceRequestBody::parseType));
    }

    private static DeviceRequestBody read(ConfigSection section, @Nullable String name, @Nullable String type) {
        boolean containsAddress = section.containsKey("address");
        var address = section.optional(
                "address", "one IP address that a Device can send from", DeviceRequestBody::parseAddress);
        boolean containsDirector = section.containsKey("director");
        boolean containsCluster = section.containsKey("cluster");
        var director = section.optional("director", NameSyntax.EXPECTED, DirectorName::new);
        var cluster = section.optional("cluster", NameSyntax.EXPECTED, ClusterName::new);
        section.rejectUnknownKeys();
        return new DeviceRequestBody(
                name, type, containsAddress, address, containsDirector || containsCluster, director, cluster);
    }

    private static String parseName(String text) {
        if (!NameSyntax.isValid(text)) {
            throw new IllegalArgumentException("not a name");
        }
        return text;
    }

    private static String parseAddress(String text) {
        if (!ADDRESS.matcher(text).matches()) {
            throw new IllegalArgumentException("not one address");
        }
        var address = IpRange.parse(text).first();
        var inet = address.toInetAddress();
        if (inet.isAnyLocalAddress() || inet.isMulticastAddress() || address.equals(BROADCAST)) {
            throw new IllegalArgumentException("not a source address");
        }
        return address.toString();
    }

    private static String parseType(String text) {
        if (!TYPE.matcher(text).matches()) {
            throw new IllegalArgumentException("not a type");
        }
        return text;
    }
}
