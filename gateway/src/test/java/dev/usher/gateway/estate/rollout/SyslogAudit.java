package dev.usher.gateway.estate.rollout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Counts what the Directors have recorded of each [SyslogDevice], which it knows by the length of its messages.
/// *Confined to the test's thread.*
final class SyslogAudit {
    private final List<DirectorMachine> machines;
    private final Map<DirectorMachine, Long> recordCounts = new HashMap<>();
    private final Map<Integer, Arrived> byLength = new HashMap<>();
    private long damaged;

    /// The messages of one Device.
    static final class Arrived {
        private final BitSet sequences = new BitSet();
        private long total;

        /// The highest sequence number plus one.
        int end() {
            return sequences.length();
        }

        /// How many of the first `sent` messages no Director has.
        int missingOf(int sent) {
            return sent - sequences.get(0, sent).cardinality();
        }

        int firstMissing() {
            return sequences.nextClearBit(0);
        }

        long duplicates() {
            return total - sequences.cardinality();
        }

        @Override
        public String toString() {
            return "%,d messages, %,d missing from %d on, %,d duplicates"
                    .formatted(end(), missingOf(end()), firstMissing(), duplicates());
        }
    }

    SyslogAudit(List<DirectorMachine> machines, List<SyslogDevice> devices) {
        this.machines = machines;
        devices.forEach(device -> byLength.put(device.messageBytes(), new Arrived()));
    }

    Arrived of(SyslogDevice device) {
        machines.forEach(this::readNewRecords);
        return Objects.requireNonNull(byLength.get(device.messageBytes()));
    }

    /// How many messages this Director has recorded.
    long recordedBy(DirectorMachine machine) {
        readNewRecords(machine);
        return recordCounts.getOrDefault(machine, 0L);
    }

    /// Messages that were cut, joined or wrongly framed.
    long damaged() {
        return damaged;
    }

    private void readNewRecords(DirectorMachine machine) {
        long count = recordCounts.getOrDefault(machine, 0L);
        try (var file = Files.newInputStream(machine.syslogRecords())) {
            file.skipNBytes(count * SyslogSequenceRecorder.RECORD_BYTES);
            var records = ByteBuffer.wrap(file.readAllBytes());
            for (; records.remaining() >= SyslogSequenceRecorder.RECORD_BYTES; count++) {
                add(records.getInt(), records.getInt());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        recordCounts.put(machine, count);
    }

    private void add(int length, int sequence) {
        var arrived = byLength.get(length);
        if (arrived == null || sequence == SyslogSequenceRecorder.DAMAGED) {
            damaged++;
            return;
        }
        arrived.sequences.set(sequence);
        arrived.total++;
    }
}
