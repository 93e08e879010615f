package dev.usher.gateway.data.relay.exportsplit;

import dev.usher.gateway.data.relay.exportsplit.JsonTokens.Token;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Reports the fields of one resource after the other in JSON to a [ResourceVisitor], token by token. It
/// reports the same values as [ProtobufWalk] does for the same resource. A `null` stands for a missing field.
/// *Confined to one event loop.*
final class JsonWalk {
    private static final int NOT_SKIPPING = -1;

    /// The length of the longest key or number that is read. It is enough for any key that matters, and for the
    /// smallest double without an exponent.
    private static final int WORD_CHARACTERS_MAX = 400;

    private static final int KEY_PRICE = 30;

    private final BytePages message;
    private final JsonTokens tokens;
    private final ResourceVisitor visitor;
    private final JsonText text;
    private final char[] word = new char[WORD_CHARACTERS_MAX];

    /// The fields of the open objects and arrays. The resource itself is at depth 0, and has no field.
    private final OtlpField[] open = new OtlpField[SplitLimits.DEPTH_MAX];

    private final boolean[] arrays = new boolean[SplitLimits.DEPTH_MAX];
    private int depth;

    /// The field whose key was the last token; null if the last token was not the key of a field that is read.
    private @Nullable OtlpField keyed;

    /// The field whose string is being hashed.
    private @Nullable OtlpField textField;

    /// The nesting depth of `tokens` at which the value that is being skipped ends, or `NOT_SKIPPING`. Values
    /// are skipped for unknown keys, and once the visitor needs no more fields.
    private int skipDepth = NOT_SKIPPING;

    JsonWalk(BytePages message, JsonTokens tokens, ResourceVisitor visitor) {
        this.message = message;
        this.tokens = tokens;
        this.visitor = visitor;
        text = new JsonText(message, tokens);
    }

    long endResource() throws ExportRefused {
        return visitor.endResource();
    }

    /// Goes on hashing the last string, and returns true when the next token may follow.
    boolean finishText(StepBudget budget) throws ExportRefused {
        if (textField != null && text.advance(budget)) {
            visitor.accept(textField, text.finish());
            textField = null;
        }
        return textField == null;
    }

    /// Takes a token behind the opening brace of a resource, and returns true if it is the closing one.
    boolean accept(Token token, StepBudget budget) throws ExportRefused {
        if (skipDepth != NOT_SKIPPING) {
            skipDepth = tokens.depth() == skipDepth ? NOT_SKIPPING : skipDepth;
        } else if (keyed != null) {
            var field = keyed;
            keyed = null;
            if (token != Token.NULL) {
                readValue(field, token, budget);
            }
        } else if (token == Token.KEY) {
            readKey();
            budget.spend(KEY_PRICE);
        } else if (token != Token.CLOSE) {
            readElement(open[depth], token);
        } else if (depth == 0) {
            return true;
        } else {
            if (!arrays[depth]) {
                visitor.close(open[depth]);
            }
            depth--;
        }
        return false;
    }

    private void readKey() {
        if (visitor.isComplete()) {
            skipDepth = tokens.depth();
            return;
        }
        int length = tokens.unescape(word);
        for (var field : depth == 0 ? visitor.roots : open[depth].children()) {
            if (JsonTokens.spells(word, length, field.jsonName) || JsonTokens.spells(word, length, field.protoName)) {
                keyed = field;
                return;
            }
        }
        skipDepth = tokens.depth();
    }

    private void readValue(OtlpField field, Token token, StepBudget budget) throws ExportRefused {
        switch (field.type) {
            case MESSAGE -> readElement(field, token);
            case REPEATED_MESSAGE -> {
                require(token == Token.ARRAY_START, "an array");
                push(field, true);
            }
            case STRING, BYTES -> {
                require(token == Token.STRING, "a string");
                text.begin(field.type == OtlpField.Type.BYTES);
                textField = field;
                if (field == OtlpField.STRING_VALUE && visitor.wantsText()) {
                    reportText();
                }
            }
            case BOOL -> {
                int first = message.get(tokens.start());
                require(first == 't' || first == 'f', "true or false");
                visitor.accept(field, TextHash.of(first == 't'));
            }
            case INT, DOUBLE -> {
                visitor.accept(field, hashOfNumber(field, token));
                budget.spend(TextHash.DOUBLE_PRICE);
            }
        }
    }

    private void reportText() {
        int length = tokens.unescape(word);
        if (length >= 0 && length <= ResourceVisitor.TEXT_LENGTH_MAX) {
            visitor.acceptText(new String(word, 0, length));
        }
    }

    private void readElement(OtlpField field, Token token) throws ExportRefused {
        require(token == Token.OBJECT_START || token == Token.NULL, "an object");
        visitor.open(field);
        if (token == Token.NULL) {
            visitor.close(field);
        } else {
            push(field, false);
        }
    }

    /// Notes that an object or array of `field` has opened. The depth needs no check here, because [JsonTokens]
    /// limits it.
    private void push(OtlpField field, boolean array) {
        open[++depth] = field;
        arrays[depth] = array;
    }

    /// Returns the hash of the number that was the last token, and throws if it is not valid for `field`. A
    /// number may stand in quotes, and an integer may have a fraction of zero or an exponent.
    private long hashOfNumber(OtlpField field, Token token) throws ExportRefused {
        int length = token == Token.STRING ? tokens.unescape(word) : token == Token.OTHER ? copyToken() : -1;
        require(length > 0, "a number");
        try {
            if (field.type == OtlpField.Type.DOUBLE) {
                return TextHash.of(Double.parseDouble(new String(word, 0, length)));
            }
            long integer = new BigDecimal(word, 0, length).longValueExact();
            if (visitor.wantsText()) {
                visitor.acceptText(Long.toString(integer));
            }
            return TextHash.of(integer);
        } catch (NumberFormatException | ArithmeticException _) {
            throw wrongValue(field.type == OtlpField.Type.INT ? "an integer of 64 bits" : "a number");
        }
    }

    /// Copies the last token into `word`, and returns its length, or -1 if it does not fit.
    private int copyToken() {
        int length = tokens.position() - tokens.start();
        if (length > word.length) {
            return -1;
        }
        for (int i = 0; i < length; i++) {
            word[i] = (char) message.get(tokens.start() + i);
        }
        return length;
    }

    private void require(boolean holds, String expected) throws ExportRefused {
        if (!holds) {
            throw wrongValue(expected);
        }
    }

    private ExportRefused wrongValue(String expected) {
        return ExportRefused.malformed("JSON", tokens.start(), "a value of another type", expected);
    }
}
