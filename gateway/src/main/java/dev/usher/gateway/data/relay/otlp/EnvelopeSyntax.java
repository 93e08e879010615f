package dev.usher.gateway.data.relay.otlp;

/// What a format writes around the copied bytes of an envelope.
///
/// An envelope in a part is: the opening, each run of own fields with a separator behind it, the opening of the
/// children, the children with separators between them, and the closing.
interface EnvelopeSyntax {
    int separatorBytes();

    /// The size of a whole envelope, whose own fields and children take `contentBytes` with their separators.
    int envelopeBytes(int level, ScopeField field, int contentBytes);

    void open(BytePages out, int level, ScopeField field, int contentBytes) throws ExportRefused;

    void separate(BytePages out) throws ExportRefused;

    void openChildren(BytePages out, int level, ScopeField field) throws ExportRefused;

    void close(BytePages out) throws ExportRefused;

    /// The size of an envelope's own fields with their separators.
    default int ownBytes(ExportIndex index, int envelope) {
        return index.ownBytes(envelope) + index.ranges(envelope) * separatorBytes();
    }
}
