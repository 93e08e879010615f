package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC_PREFIX_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/// Adds up the Directors' answers to one export or its parts, and writes the response for the sender of a split
/// export. *Confined to one event loop.*
public final class ExportResponses {
    /// The most bytes of a Director's answer that are read, both before and after decompression.
    public static final int ANSWER_BYTES_MAX = 64 << 10;

    /// The length of the shortest answer in protobuf that says anything.
    public static final int PROTOBUF_BYTES_MIN = 4;

    static final int MESSAGE_CHARACTERS_MAX = 1024;

    private static final int JSON_REJECTION_BYTES_MIN = "{\"partialSuccess\":{\"rejectedSpans\":1}}".length();
    private static final int PARTIAL_SUCCESS_FIELD = 1;
    private static final int REJECTED_FIELD = 1;
    private static final int ERROR_MESSAGE_FIELD = 2;
    /// The first two bytes of gzip data. Neither a protobuf message nor a JSON text can begin with them.
    private static final int GZIP_SIGNATURE = 0x1f8b;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private final ExportFormat format;
    private final OtlpSignal signal;
    /// The distinct error messages so far. No more are added once the joined message has reached its longest
    /// length.
    private final List<String> messages = new ArrayList<>();

    private String joinedMessage = "";
    private long rejectedSpans;

    /// Creates an instance that reads the answers of any signal, and writes a response to a trace export.
    public ExportResponses(ExportFormat format) {
        this(format, OtlpSignal.TRACES);
    }

    public ExportResponses(ExportFormat format, OtlpSignal signal) {
        this.format = format;
        this.signal = signal;
    }

    /// Whether the successful answer in the first `length` bytes of `answer` may reject records. It tells the
    /// ordinary answers by their length, so that they are neither inflated nor parsed.
    public static boolean mayReject(ExportFormat format, byte[] answer, int length) {
        int start = format == ExportFormat.GRPC ? GRPC_PREFIX_BYTES : 0;
        if (length - start < PROTOBUF_BYTES_MIN) {
            return false;
        }
        int shortest = format == ExportFormat.JSON ? JSON_REJECTION_BYTES_MIN : PROTOBUF_BYTES_MIN;
        if (((answer[start] & 0xff) << 8 | (answer[start + 1] & 0xff)) == GZIP_SIGNATURE) {
            // The last four bytes of gzip data are the length of the plain data, with the lowest byte first.
            return length >= ANSWER_BYTES_MAX
                    || (answer[length - 4] & 0xff) >= shortest
                    || (answer[length - 3] | answer[length - 2] | answer[length - 1]) != 0;
        }
        return length - start >= shortest
                && (format == ExportFormat.JSON
                        || answer[start] == (PARTIAL_SUCCESS_FIELD << 3 | ProtobufFields.DELIMITED));
    }

    /// Adds the `partial_success` of a successful answer, which may be compressed with gzip. The buffer is left
    /// as it is. An empty or unreadable answer counts as a full success. If an answer is cut off, a count of
    /// rejected records at its start is still read.
    public void addSuccess(ByteBuf answer) {
        int prefixBytes = format == ExportFormat.GRPC ? GRPC_PREFIX_BYTES : 0;
        int start = answer.readerIndex() + prefixBytes;
        int length = Math.min(answer.readableBytes() - prefixBytes, ANSWER_BYTES_MAX);
        if (length < PROTOBUF_BYTES_MIN) {
            return;
        }
        var bytes = ByteBufUtil.getBytes(answer, start, length);
        try {
            var plain = answer.getUnsignedShort(start) == GZIP_SIGNATURE ? inflate(bytes) : bytes;
            if (format == ExportFormat.JSON) {
                readJson(plain);
            } else {
                readProtobuf(plain);
            }
        } catch (IOException | NumberFormatException _) {
            // An unreadable body is ignored, since the status has said that the Director took the part.
        }
    }

    /// Adds a number of records that a Director has refused for good, and the message that explains it. A
    /// message with 0 records is reported as a warning.
    public void addRejected(long records, String message) {
        rejectedSpans += Math.clamp(records, 0, Long.MAX_VALUE - rejectedSpans);
        var shortened = shorten(message);
        if (!shortened.isEmpty()
                && !messages.contains(shortened)
                && joinedMessage.length() < MESSAGE_CHARACTERS_MAX - 1) {
            messages.add(shortened);
            joinedMessage = shorten(String.join("; ", messages));
        }
    }

    public String message() {
        return joinedMessage;
    }

    public long rejectedSpans() {
        return rejectedSpans;
    }

    /// The response body, with the prefix for gRPC. It has a `partial_success` only if there is something to report.
    public byte[] body() {
        return switch (format) {
            case PROTOBUF -> protobuf();
            case JSON -> json().getBytes(UTF_8);
            case GRPC -> {
                var message = protobuf();
                yield ByteBuffer.allocate(GRPC_PREFIX_BYTES + message.length)
                        .put((byte) 0)
                        .putInt(message.length)
                        .put(message)
                        .array();
            }
        };
    }

    /// Returns the string member `message` of the JSON object `text`, which is the status in a refusal. Returns
    /// the whole text if it has no such member.
    public static String jsonMessage(String text) throws IOException {
        try (var parser = JSON.createParser(text)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                if (parser.nextToken() == JsonToken.VALUE_STRING
                        && parser.currentName().equals("message")) {
                    return parser.getText();
                }
                parser.skipChildren();
            }
        }
        return text;
    }

    private static byte[] inflate(byte[] bytes) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return in.readNBytes(ANSWER_BYTES_MAX);
        }
    }

    private void readProtobuf(byte[] bytes) throws IOException {
        Field pieces;
        try {
            pieces = UnknownFieldSet.parseFrom(bytes).getField(PARTIAL_SUCCESS_FIELD);
        } catch (InvalidProtocolBufferException _) {
            readLeadingCount(bytes);
            return;
        }
        var fields = UnknownFieldSet.parseFrom(ByteString.copyFrom(pieces.getLengthDelimitedList()));
        var counts = fields.getField(REJECTED_FIELD).getVarintList();
        var texts = fields.getField(ERROR_MESSAGE_FIELD).getLengthDelimitedList();
        addRejected(
                counts.isEmpty() ? 0 : counts.getLast(),
                texts.isEmpty() ? "" : texts.getLast().toStringUtf8());
    }

    /// Adds the count of rejected records from the start of a protobuf answer that cannot be parsed as a whole,
    /// if it begins with one. Encoders write fields in the order of their numbers, so the count comes before a
    /// long message.
    private void readLeadingCount(byte[] bytes) throws IOException {
        var in = CodedInputStream.newInstance(bytes);
        if (in.readTag() == (PARTIAL_SUCCESS_FIELD << 3 | ProtobufFields.DELIMITED)
                && in.readRawVarint32() > 0
                && in.readTag() == REJECTED_FIELD << 3) {
            addRejected(in.readInt64(), "");
        }
    }

    private void readJson(byte[] bytes) throws IOException {
        try (var parser = JSON.createParser(bytes)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                var name = parser.currentName();
                if (parser.nextToken() == JsonToken.START_OBJECT
                        && (name.equals("partialSuccess") || name.equals("partial_success"))) {
                    readPartialSuccess(parser);
                    return;
                }
                parser.skipChildren();
            }
        }
    }

    private void readPartialSuccess(JsonParser parser) throws IOException {
        long records = 0;
        var message = "";
        try {
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                var name = parser.currentName();
                parser.nextToken();
                switch (name) {
                    case "rejectedSpans",
                            "rejected_spans",
                            "rejectedLogRecords",
                            "rejected_log_records",
                            "rejectedDataPoints",
                            "rejected_data_points" -> records = Long.parseLong(parser.getValueAsString("0"));
                    case "errorMessage", "error_message" -> message = parser.getValueAsString("");
                    default -> {}
                }
                parser.skipChildren();
            }
        } finally {
            addRejected(records, message);
        }
    }

    public boolean isFullSuccess() {
        return rejectedSpans == 0 && joinedMessage.isEmpty();
    }

    private byte[] protobuf() {
        if (isFullSuccess()) {
            return new byte[0];
        }
        var partialSuccess = UnknownFieldSet.newBuilder()
                .addField(
                        REJECTED_FIELD,
                        Field.newBuilder().addVarint(rejectedSpans).build())
                .addField(ERROR_MESSAGE_FIELD, delimited(ByteString.copyFromUtf8(joinedMessage)))
                .build();
        return UnknownFieldSet.newBuilder()
                .addField(PARTIAL_SUCCESS_FIELD, delimited(partialSuccess.toByteString()))
                .build()
                .toByteArray();
    }

    private static Field delimited(ByteString bytes) {
        return Field.newBuilder().addLengthDelimited(bytes).build();
    }

    private String json() {
        if (isFullSuccess()) {
            return "{}";
        }
        var escaped = new String(JsonStringEncoder.getInstance().quoteAsString(joinedMessage));
        return "{\"partialSuccess\":{\"" + signal.rejectedJsonName + "\":\"" + rejectedSpans + "\",\"errorMessage\":\""
                + escaped + "\"}}";
    }

    /// Returns `message` cut to at most `MESSAGE_CHARACTERS_MAX` chars, without dividing a surrogate pair.
    private static String shorten(String message) {
        if (message.length() <= MESSAGE_CHARACTERS_MAX) {
            return message;
        }
        boolean insidePair = Character.isLowSurrogate(message.charAt(MESSAGE_CHARACTERS_MAX));
        return message.substring(0, MESSAGE_CHARACTERS_MAX - (insidePair ? 1 : 0));
    }
}
