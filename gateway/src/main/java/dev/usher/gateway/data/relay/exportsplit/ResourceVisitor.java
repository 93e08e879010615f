package dev.usher.gateway.data.relay.exportsplit;

/// Receives the fields that a split by resource reads in each resource, and computes the resource's key.
/// [ProtobufWalk] and [JsonWalk] report the fields below one [OtlpField] to it, so it is the same for both
/// formats. A visitor serves one split. *Confined to one event loop.*
public abstract sealed class ResourceVisitor permits ResourceHash, ResourceTenants, RecordCount {
    /// The length of the longest text that is passed to [#acceptText].
    static final int TEXT_LENGTH_MAX = 256;

    final OtlpSignal signal;

    /// The only field of a resource whose content is reported to this visitor, as an array of one element.
    final OtlpField[] roots;

    ResourceVisitor(OtlpSignal signal, OtlpField root) {
        this.signal = signal;
        roots = new OtlpField[] {root};
    }

    /// Reports that the nested message of `field` begins.
    abstract void open(OtlpField field);

    abstract void close(OtlpField field);

    /// Takes a field that is not a message, as the [TextHash] of its canonical text.
    abstract void accept(OtlpField field, long textHash);

    /// Whether [#acceptText] is to be called for a string or integer that comes now as the value of an attribute.
    boolean wantsText() {
        return false;
    }

    /// Takes the text of a value, with one character for each byte, before [#accept] takes its hash. It is not
    /// called for a text above [#TEXT_LENGTH_MAX].
    void acceptText(String text) {}

    /// Whether no further field of the open resource can change the result, so that the rest may be passed over.
    abstract boolean isComplete();

    /// Ends a resource, and returns the key by which it is routed.
    abstract long endResource() throws ExportRefused;
}
