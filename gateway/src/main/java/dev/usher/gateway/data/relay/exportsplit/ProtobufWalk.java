package dev.usher.gateway.data.relay.exportsplit;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reports the fields of one resource after the other in protobuf to a [ResourceVisitor]. It can pause
/// anywhere, also inside a long string. *Confined to one event loop.*
final class ProtobufWalk implements SplitStage {
    private static final int FIELD_PRICE = 15;

    private final BytePages message;
    private final ProtobufFields fields;
    private final ResourceVisitor visitor;
    private final TextHash text = new TextHash();

    /// The field of the open message at each depth; `ends` holds where each message ends. The resource itself
    /// is at depth 0, and has no field.
    private OtlpField[] open = new OtlpField[8];

    private int[] ends = new int[open.length];
    private int depth;

    /// The field whose string or bytes are being hashed, which end at the position of `fields`; null for none.
    private @Nullable OtlpField textField;

    private int textPosition;

    ProtobufWalk(BytePages message, ProtobufFields fields, ResourceVisitor visitor) {
        this.message = message;
        this.fields = fields;
        this.visitor = visitor;
    }

    /// Begins a resource that reaches from the position of `fields` to `end`.
    void begin(int end) {
        ends[0] = end;
    }

    long endResource() throws ExportRefused {
        return visitor.endResource();
    }

    /// Reports the resource's fields to the visitor until the budget is spent, and returns true at the end of
    /// the resource.
    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (budget.isLeft()) {
            if (textField != null) {
                hashText(textField, budget);
            } else if (fields.position() < ends[depth]) {
                readField(budget);
            } else {
                fields.endMessage();
                if (depth == 0) {
                    return true;
                }
                visitor.close(open[depth--]);
            }
        }
        return false;
    }

    private void hashText(OtlpField field, StepBudget budget) {
        int left = fields.position() - textPosition;
        int count = left == 0 ? 0 : budget.affordable(1, left);
        text.add(message, textPosition, textPosition + count);
        textPosition += count;
        budget.spend(count);
        if (count == left) {
            visitor.accept(field, text.finish());
            textField = null;
        }
    }

    private void readField(StepBudget budget) throws ExportRefused {
        budget.spend(FIELD_PRICE);
        if (depth > 0 && visitor.isComplete()) {
            fields.moveTo(ends[depth]);
            return;
        }
        int tag = fields.next(ends[depth]);
        for (var field : depth == 0 ? visitor.roots : open[depth].children()) {
            if (field.tag == tag) {
                read(field, budget);
                return;
            }
        }
    }

    private void read(OtlpField field, StepBudget budget) throws ExportRefused {
        switch (field.type) {
            case MESSAGE, REPEATED_MESSAGE -> enter(field);
            case STRING, BYTES -> {
                textField = field;
                textPosition = fields.content();
                if (field == OtlpField.STRING_VALUE && visitor.wantsText()) {
                    reportText();
                }
            }
            case BOOL -> visitor.accept(field, TextHash.of(fields.varint() != 0));
            case INT -> {
                if (visitor.wantsText()) {
                    visitor.acceptText(Long.toString(fields.varint()));
                }
                visitor.accept(field, TextHash.of(fields.varint()));
                budget.spend(TextHash.INT_PRICE);
            }
            case DOUBLE -> {
                visitor.accept(field, TextHash.of(Double.longBitsToDouble(message.getLong(fields.content()))));
                budget.spend(TextHash.DOUBLE_PRICE);
            }
        }
    }

    private void reportText() {
        int length = fields.position() - textPosition;
        if (length <= ResourceVisitor.TEXT_LENGTH_MAX) {
            var bytes = new byte[length];
            for (int i = 0; i < length; i++) {
                bytes[i] = message.get(textPosition + i);
            }
            visitor.acceptText(new String(bytes, StandardCharsets.ISO_8859_1));
        }
    }

    private void enter(OtlpField field) throws ExportRefused {
        visitor.open(field);
        if (field.children().length == 0) {
            visitor.close(field);
            return;
        }
        if (depth == SplitLimits.DEPTH_MAX) {
            throw ProtobufFields.malformed(
                    fields.content(), "values nested too deeply", "at most " + SplitLimits.DEPTH_MAX + " levels");
        }
        if (++depth == open.length) {
            open = Arrays.copyOf(open, 2 * depth);
            ends = Arrays.copyOf(ends, 2 * depth);
        }
        open[depth] = field;
        ends[depth] = fields.position();
        fields.moveTo(fields.content());
    }
}
