package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.usher.gateway.testkit.traces.ResourceExports;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Holds the split by resource against the official protobuf classes, which make the exports from their descriptors
/// and say what each part must be.
@Tag("full")
class ResourcePropertiesTest {
    private static final List<List<String>> NAMES =
            List.of(List.of(), List.of("service.name"), List.of("a", "7", "service.name"));

    @ParameterizedTest
    @EnumSource
    void eachDirectorGetsExactlyItsResourcesUnchanged(OtlpSignal signal) {
        forAll(150, random -> unchecked(() -> assertSplit(signal, new RandomMessages(random))));
    }

    private static void assertSplit(OtlpSignal signal, RandomMessages made) throws ExportRefused {
        var random = made.random();
        var export = made.fill(ResourceExports.empty(signal).toBuilder());
        var names = made.oneOf(NAMES);
        var format = made.oneOf(List.of(ExportFormat.values()));
        var compression = made.oneOf(List.of(SenderCompression.values()));
        var message = ResourceKeys.message(format, export);
        var body = compression.body(format, message);
        int partBytesMax = random.nextBoolean() ? 4 << 20 : 1 + random.nextInt(message.length / 2 + 1);
        var router = SplitRun.among(made.oneOf(List.of(1, 3, 8, 64)));
        var expected = new TreeMap<Integer, List<Message>>();
        for (var entry : ResourceExports.entries(export)) {
            long key = key(OtlpSignal.LOGS, ExportFormat.PROTOBUF, names, ResourceExports.resource(entry));
            expected.computeIfAbsent(router.directorOf(0, key), _ -> new ArrayList<>())
                    .add(entry);
        }

        var parts = anyRun(format, compression, body, random)
                .byResource(signal, names)
                .limits(new SplitLimits(20 << 20, partBytesMax, random.nextInt(3) == 0))
                .router(router)
                .split(body);

        int resources = ResourceExports.entries(export).size();
        if (expected.size() == 1 && (message.length <= partBytesMax || resources == 1)) {
            assertThat(parts).singleElement().matches(SplitRun.Part::isWhole);
            assertThat(parts.getFirst().director()).isEqualTo(expected.firstKey());
            assertThat(parts.getFirst().spans()).isEqualTo(resources);
            return;
        }
        for (var part : parts) {
            var entries = expected.getOrDefault(part.director(), List.of()).subList(0, part.spans());
            var official = ResourceExports.of(signal, entries).toBuilder().setUnknownFields(export.getUnknownFields());
            assertThat(part.message()).isEqualTo(bytesOfPart(format, official.build()));
            assertThat(part.spans() == 1 || part.message().length <= partBytesMax)
                    .isTrue();
            entries.clear();
        }
        assertThat(expected.values()).allMatch(List::isEmpty);
    }

    /// A part has the request's unknown fields before its resources, and the official classes write them last.
    private static byte[] bytesOfPart(ExportFormat format, Message part) {
        var known = part.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        return format == ExportFormat.JSON
                ? ResourceKeys.message(format, part)
                : WireBytes.join(part.getUnknownFields().toByteArray(), known.toByteArray());
    }

    @ParameterizedTest
    @EnumSource
    void recordsAreCountedAsTheOfficialClassesCountThem(OtlpSignal signal) {
        forAll(
                60,
                random -> unchecked(() -> {
                    var made = new RandomMessages(random);
                    var export = made.fill(ResourceExports.empty(signal).toBuilder());
                    var format = made.oneOf(List.of(ExportFormat.values()));
                    var compression = made.oneOf(List.of(SenderCompression.values()));
                    var body = compression.body(format, ResourceKeys.message(format, export));

                    assertThat(ResourceKeys.records(signal, anyRun(format, compression, body, random), body))
                            .isEqualTo(ResourceExports.records(export));
                }));
    }

    @Test
    void twoResourcesHaveOneKeyExactlyIfTheirCanonicalFormsAreEqual() {
        forAll(
                15,
                random -> unchecked(() -> {
                    var made = new RandomMessages(random);
                    var names = made.oneOf(NAMES);
                    var keyOfForm = new HashMap<Object, Long>();
                    var formOfKey = new HashMap<Long, Object>();
                    for (int i = 0; i < 200; i++) {
                        var attributes =
                                new ArrayList<>(((Resource) made.fill(Resource.newBuilder())).getAttributesList());
                        attributes
                                .subList(Math.min(attributes.size(), 1 + i % 5), attributes.size())
                                .clear();
                        for (var format : List.of(ExportFormat.PROTOBUF, ExportFormat.JSON)) {
                            Collections.shuffle(attributes, random);
                            var resource = Resource.newBuilder()
                                    .addAllAttributes(attributes)
                                    .build();
                            var form = canonical(attributes, names);

                            long key = key(made.oneOf(List.of(OtlpSignal.values())), format, names, resource);

                            assertThat(keyOfForm.computeIfAbsent(form, _ -> key))
                                    .as("%s", resource)
                                    .isEqualTo(key);
                            assertThat(formOfKey.computeIfAbsent(key, _ -> form))
                                    .isEqualTo(form);
                        }
                    }
                    assertThat(keyOfForm).hasSizeGreaterThan(5);
                }));
    }

    /// How often each pair of a name and a value that is not empty occurs.
    private static Map<Object, Long> canonical(List<KeyValue> attributes, List<String> names) {
        var unseen = new HashSet<>(names);
        return attributes.stream()
                .filter(each -> names.isEmpty() || unseen.remove(each.getKey()))
                .map(each -> Map.entry(each.getKey(), canonical(each.getValue())))
                .filter(each -> !each.getValue().equals(ByteString.EMPTY))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static Object canonical(AnyValue value) {
        return switch (value.getValueCase()) {
            case VALUE_NOT_SET -> ByteString.EMPTY;
            case STRING_VALUE -> value.getStringValueBytes();
            case BYTES_VALUE -> value.getBytesValue();
            case BOOL_VALUE -> ByteString.copyFromUtf8(String.valueOf(value.getBoolValue()));
            case INT_VALUE -> ByteString.copyFromUtf8(String.valueOf(value.getIntValue()));
            case DOUBLE_VALUE -> {
                var text = String.valueOf(value.getDoubleValue());
                yield ByteString.copyFromUtf8(
                        text.matches(".*\\d")
                                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                                : text);
            }
            case ARRAY_VALUE ->
                value.getArrayValue().getValuesList().stream()
                        .map(ResourcePropertiesTest::canonical)
                        .toList();
            case KVLIST_VALUE -> canonical(value.getKvlistValue().getValuesList(), List.of());
        };
    }

    private static long key(OtlpSignal signal, ExportFormat format, List<String> names, Resource resource)
            throws ExportRefused {
        var export = ResourceExports.of(signal, List.of(ResourceExports.entry(signal, resource, 1)));
        return ResourceKeys.of(signal, format, names, ResourceKeys.message(format, export))
                .getFirst();
    }

    private static SplitRun anyRun(ExportFormat format, SenderCompression compression, byte[] body, Random random) {
        return new SplitRun(format)
                .encoding(compression.encoding)
                .stepUnits(body.length / 500 + (1 << random.nextInt(21)))
                .pieceBytes(random.nextBoolean() ? body.length : 1 + body.length / 200 + random.nextInt(50));
    }

    private interface Check {
        void run() throws ExportRefused;
    }

    private static void unchecked(Check check) {
        try {
            check.run();
        } catch (ExportRefused e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }
}
