package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Where and how much a listener keeps on disk while no Director takes its messages.
///
/// @param dir the folder of the spool; null for `spool` below the gateway's `data_dir`
/// @param replayRate how many spooled datagrams are sent each second; null for a multiple of the rate of
///     arrival
public record SpoolSettings(
        long sizeBytes, @Nullable Path dir, @Nullable Integer replayRate) {
    private static final Section<SpoolSettings> COMMON = Section.of(
            SpoolSettings.class,
            Keys.size("size", "1GiB", "1MiB", "1024GiB")
                    .in("sizeBytes")
                    .tagged(ListenerReload.AT_ONCE)
                    .doc("How much disk space the spool may take, if its disk has the room. When it is full,"
                            + " TCP connections are no longer read"
                            + " and datagrams are lost. If the listener has several targets, those that hold little can"
                            + " then use a reserve above this size: a tenth of it, and at most 256 MiB."),
            Keys.path("dir")
                    .defaultNote("`spool` below `gateway.data_dir`")
                    .doc("The folder in which the listener's spool gets a folder of its own. Listeners may share it,"
                            + " but gateways may not."));

    static final Key<SpoolSettings> TCP = Keys.switchableSection("spool", COMMON.fixed("replayRate", null))
            .doc("Keeps messages on disk while no Director takes them. Every listener with `framing` has a spool,"
                    + " unless this is `off`.");

    static final Key<SpoolSettings> UDP = Keys.switchableSection(
                    "spool",
                    COMMON.with(Keys.integer("replay_rate", 1, 10_000_000)
                            .tagged(ListenerReload.AT_ONCE)
                            .defaultNote("3.5 times the rate of arrival, and at least 500")
                            .doc("How many datagrams a second each target gets from the spool. New datagrams queue"
                                    + " behind the spooled ones, so it must exceed the rate at which Devices send."
                                    + " It has no effect with `director_protocol: tcp` or `otlp_http`.")))
            .doc("Keeps datagrams on disk while no Director takes them. Every listener without"
                    + " `session: request_reply` has a spool, unless this is `off`.");
}
