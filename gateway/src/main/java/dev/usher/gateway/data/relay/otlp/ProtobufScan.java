package dev.usher.gateway.data.relay.otlp;

import static dev.usher.gateway.data.relay.otlp.ExportIndex.NONE;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.REQUEST;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.RESOURCE;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.SCOPE;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.SPAN;

import java.util.Arrays;

/// Fills the index from an `ExportTraceServiceRequest` in protobuf. *Confined to one event loop.*
///
/// The scan checks the tag and the length of every field of the envelopes and the spans. It does not look inside these
/// fields, such as an attribute, which the Director judges. A known field of another wire type counts as unknown.
final class ProtobufScan implements SplitStage {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    static final int DELIMITED = 2;
    private static final int GROUP_START = 3;
    private static final int GROUP_END = 4;
    private static final int FIXED_32 = 5;

    static final int RESOURCE_SPANS_FIELD = 1;
    private static final int SPANS_FIELD = 2;
    private static final int TRACE_ID_FIELD = 1;
    private static final int TRACE_ID_BYTES = 16;
    private static final int TRACE_ID_TAG = TRACE_ID_FIELD << 3 | DELIMITED;
    /// A size that passes the end of any message.
    private static final int UNCOMMON = SplitLimits.BYTES_MAX + 1;

    private static final int COMMON_FIELD_PRICE = 5;
    private static final int FIELD_PRICE = 15;
    private static final int ENTRY_PRICE = 50;

    private final BytePages message;
    private final ExportIndex index;
    /// Where the open message of each level ends.
    private final int[] ends = new int[SPAN + 1];

    private int level = REQUEST;
    private int position;
    /// Where the bytes of the open envelope begin that are not in the index yet.
    private int ownStart;

    private int spanStart;
    private int idPosition;
    /// The field numbers of the open groups. No field of OTLP is a group, but an unknown field may be.
    private int[] groups = new int[0];

    private int groupDepth;

    ProtobufScan(BytePages message, ExportIndex index) throws ExportRefused {
        this.message = message;
        this.index = index;
        ends[REQUEST] = message.size();
        index.open();
    }

    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (budget.isLeft()) {
            if (position < ends[level]) {
                if (level < SPAN || groupDepth > 0 || !passCommonFields(budget)) {
                    readField(ends[level]);
                    budget.spend(FIELD_PRICE);
                }
            } else {
                closeMessage();
                budget.spend(ENTRY_PRICE);
                if (level < REQUEST) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Passes the fields of a span that have the usual short forms and lie in one page, with one read for each field.
    /// Returns false if the next field is not of that kind, or is malformed, and so is left to [#readField].
    private boolean passCommonFields(StepBudget budget) {
        var page = message.page(position);
        int base = position & -BytePages.PAGE_BYTES;
        int end = ends[SPAN] - base;
        int stop = Math.min(end, page.limit() - Integer.BYTES);
        int at = position - base;
        int fields = 0;
        for (; at < stop; fields++) {
            int bytes = page.getInt(at);
            int next = at + commonFieldBytes(bytes);
            if (next > end) {
                break;
            }
            if ((bytes & 0xff) == TRACE_ID_TAG) {
                if ((bytes >> 8 & 0xff) != TRACE_ID_BYTES) {
                    break;
                }
                idPosition = base + at + 2;
            }
            at = next;
        }
        position = base + at;
        budget.spend((long) COMMON_FIELD_PRICE * fields);
        return fields > 0;
    }

    /// The size of the field that begins with these four little-endian bytes, or [#UNCOMMON].
    private static int commonFieldBytes(int bytes) {
        if ((bytes & 0x78) == 0) {
            // A tag of two bytes may begin like this, as that of a span's flags does. A tag of one byte may not.
            return (bytes & 0x8087) == (0x80 | FIXED_32) && (bytes & 0x7f00) != 0 ? 6 : UNCOMMON;
        }
        if ((bytes & 0x8087) == DELIMITED) {
            return 2 + (bytes >> 8 & 0x7f);
        }
        if ((bytes & 0x87) == FIXED_64) {
            return 9;
        }
        if ((bytes & 0x8087) == VARINT) {
            return 2;
        }
        return (bytes & 0x80_8087) == (0x8000 | DELIMITED) ? 3 + (bytes >> 8 & 0x7f | bytes >> 9 & 0x3f80) : UNCOMMON;
    }

    private void readField(int end) throws ExportRefused {
        int start = position;
        long tag = readVarint(end);
        if (tag < 8 || tag > 0xffff_ffffL) {
            throw malformed(start, "a field number out of range", "1..536870911");
        }
        int number = (int) (tag >>> 3);
        switch ((int) tag & 7) {
            case VARINT -> readVarint(end);
            case FIXED_64 -> skip(start, Long.BYTES, end);
            case FIXED_32 -> skip(start, Integer.BYTES, end);
            case DELIMITED -> readDelimited(start, number, end);
            case GROUP_START -> openGroup(start, number);
            case GROUP_END -> closeGroup(start, number);
            default -> throw malformed(start, "an unknown wire type", "0..5");
        }
    }

    private void readDelimited(int start, int number, int end) throws ExportRefused {
        long length = readVarint(end);
        int content = position;
        skip(start, length, end);
        if (groupDepth > 0) {
            return;
        }
        if (level == SPAN) {
            if (number == TRACE_ID_FIELD) {
                idPosition = length == TRACE_ID_BYTES ? content : NONE;
            }
        } else if (isChild(number)) {
            openChild(start, number, content);
        }
    }

    private boolean isChild(int number) {
        return switch (level) {
            case REQUEST -> number == RESOURCE_SPANS_FIELD;
            case RESOURCE -> number == ScopeField.CURRENT.number || number == ScopeField.DEPRECATED.number;
            default -> number == SPANS_FIELD;
        };
    }

    private void openChild(int start, int number, int content) throws ExportRefused {
        addOwnFields(start);
        level++;
        ends[level] = position;
        position = content;
        ownStart = content;
        switch (level) {
            case RESOURCE -> index.open();
            case SCOPE ->
                index.openScope(number == ScopeField.CURRENT.number ? ScopeField.CURRENT : ScopeField.DEPRECATED);
            default -> {
                spanStart = start;
                idPosition = NONE;
            }
        }
    }

    private void closeMessage() throws ExportRefused {
        if (groupDepth > 0) {
            throw malformed(position, "the end of a message", "the end of a group");
        }
        if (level < SPAN) {
            addOwnFields(position);
            index.close();
        } else if (idPosition == NONE) {
            index.addSpan(spanStart, position, 0, 0);
        } else {
            long high = Long.reverseBytes(message.getLong(idPosition));
            long low = Long.reverseBytes(message.getLong(idPosition + Long.BYTES));
            index.addSpan(spanStart, position, high, low);
        }
        ownStart = position;
        level--;
    }

    private void addOwnFields(int end) throws ExportRefused {
        if (ownStart < end) {
            index.addOwnFields(ownStart, end);
        }
    }

    private void openGroup(int start, int number) throws ExportRefused {
        if (groupDepth == SplitLimits.DEPTH_MAX) {
            throw malformed(start, "groups nested too deeply", "at most " + SplitLimits.DEPTH_MAX + " levels");
        }
        if (groupDepth == groups.length) {
            groups = Arrays.copyOf(groups, SplitLimits.DEPTH_MAX);
        }
        groups[groupDepth++] = number;
    }

    private void closeGroup(int start, int number) throws ExportRefused {
        if (groupDepth == 0 || groups[--groupDepth] != number) {
            throw malformed(start, "the end of a group that is not open", "a field");
        }
    }

    private void skip(int fieldStart, long count, int end) throws ExportRefused {
        if (count < 0 || count > end - position) {
            throw malformed(fieldStart, "a field that is cut off", "at most " + (end - position) + " more bytes");
        }
        position += (int) count;
    }

    private long readVarint(int end) throws ExportRefused {
        if (position < end) {
            int first = message.get(position);
            if (first >= 0) {
                position++;
                return first;
            }
        }
        return readLongVarint(end);
    }

    private long readLongVarint(int end) throws ExportRefused {
        int start = position;
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && position < end; shift += 7) {
            int next = message.get(position++);
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed(start, "a number without end", "a varint of 1 to 10 bytes");
    }

    private static ExportRefused malformed(int position, String found, String expected) {
        return ExportRefused.malformed("protobuf", position, found, expected);
    }
}
