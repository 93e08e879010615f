package dev.usher.membership.config;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.membership.mesh.MeshPem;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import dev.usher.membership.protocol.DirectorQuorum;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A cluster as a sidecar knows it: name, revision, transport security and all Directors. *Immutable.*
public record SidecarClusterSettings(
        String name, long revision, SidecarToSidecarEncryption security, List<SidecarConfigDirectorEntry> directors) {

    private enum Plaintext {
        ACCEPTED
    }

    public SidecarClusterSettings {
        directors = List.copyOf(directors);
    }

    static SidecarClusterSettings read(ConfigSection section) {
        var name = section.value("name", NameSyntax.EXPECTED, NameSyntax::parse);
        var port = section.integer("port", 8081, 1, 65_534);
        var revision = section.integer("revision", 0, 0, Integer.MAX_VALUE);
        var security = section.section("tls", SidecarClusterSettings::readTls);
        var plaintext = section.optionalChoice("plaintext", Plaintext.class);
        var directors = section.list("directors", each -> SidecarConfigDirectorEntry.read(each, port));
        section.rejectUnknownKeys();
        checkCountAndNames(section, directors);
        var usesPlaintext = security.orNull() instanceof SidecarToSidecarEncryption.Plaintext;
        checkPorts(section, directors, usesPlaintext ? 2 : 1);
        if (usesPlaintext) {
            checkPlaintext(section, directors, plaintext != null);
        }
        // After a mistake in `tls` the file is rejected, but the rest of it is checked all the same.
        var validSecurity = Objects.requireNonNullElseGet(security.orNull(), SidecarToSidecarEncryption.Plaintext::new);
        return new SidecarClusterSettings(name.get(), revision, validSecurity, directors);
    }

    /// The Director with that name.
    public Optional<SidecarConfigDirectorEntry> director(String directorName) {
        return directors.stream()
                .filter(each -> each.name().equals(directorName))
                .findFirst();
    }

    /// Reads the `tls` section. If TLS is not enabled, its other keys are not checked.
    private static SidecarToSidecarEncryption readTls(ConfigSection section) {
        if (!section.bool("enabled", false)) {
            Stream.of("certificate", "private_key", "ca", "also_trusted").forEach(section::containsKey);
            section.rejectUnknownKeys();
            return new SidecarToSidecarEncryption.Plaintext();
        }
        var certificate = section.pem("certificate");
        var key = section.pem("private_key");
        var ca = section.optionalPem("ca");
        var alsoTrusted = section.optionalPem("also_trusted");
        section.rejectUnknownKeys();
        var pem = MeshPem.read(certificate.get().reveal(), key.get().reveal(), ca == null ? null : ca.reveal())
                .withAlsoTrusted(alsoTrusted == null ? null : alsoTrusted.reveal());
        pem.mistakes().forEach(mistake -> section.addMistake(mistake.key(), mistake.problem()));
        return new SidecarToSidecarEncryption.MutualTls(
                section.asRequired(pem.keys()).get());
    }

    private static void checkCountAndNames(ConfigSection section, List<SidecarConfigDirectorEntry> directors) {
        var count = directors.size();
        if (!DirectorQuorum.isValidSize(count)) {
            section.addMistake(
                    "directors", count + " valid Directors (expected: " + DirectorQuorum.EXPECTED_SIZE + ")");
        }
        var names = new HashSet<String>();
        for (var director : directors) {
            if (!names.add(director.name())) {
                section.addMistake("directors", "name " + director.name() + " twice (expected: each name once)");
            }
        }
    }

    private static void checkPlaintext(
            ConfigSection section, List<SidecarConfigDirectorEntry> directors, boolean plaintextAccepted) {
        if (!plaintextAccepted && !directors.stream().allMatch(SidecarConfigDirectorEntry::isOnLoopback)) {
            section.addMistake(
                    "plaintext",
                    "missing (expected: accepted, or tls enabled, as sidecars would use unencrypted connections between"
                            + " machines)");
        }
        if (plaintextAccepted) {
            section.addWarning(
                    "plaintext",
                    "accepted: anyone who can connect to the coordination ports can read and change the roster; restrict"
                            + " access to them");
        }
    }

    /// @param portsEach ports that each Director needs: one with TLS; without, one for members and the next
    /// one for gateways
    private static void checkPorts(ConfigSection section, List<SidecarConfigDirectorEntry> directors, int portsEach) {
        var ownerByAddress = new HashMap<String, String>();
        for (var director : directors) {
            for (int port = director.port(); port < director.port() + portsEach; port++) {
                var owner = ownerByAddress.putIfAbsent(director.address() + ":" + port, director.name());
                if (owner != null && !owner.equals(director.name())) {
                    section.addMistake(
                            "directors",
                            "port " + port + " of " + director.address() + " used by " + owner + " and "
                                    + director.name() + " (expected: "
                                    + (portsEach == 1
                                            ? "a different port for each)"
                                            : "without tls two ports for each, port and port + 1)"));
                }
            }
        }
    }
}
