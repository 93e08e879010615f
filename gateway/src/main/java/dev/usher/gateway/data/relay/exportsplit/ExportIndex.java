package dev.usher.gateway.data.relay.exportsplit;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;

/// Where the items of a message are, and which envelopes they have. *Confined to one event loop.*
///
/// An *item* is what is routed and never cut: a span in a split by trace, and a resource with all its records in a
/// split by resource. An *envelope* is a message around items: the request, and for spans also a `ResourceSpans` or a
/// `ScopeSpans`. Its *own fields* are all but its children, and are kept as a list of byte ranges. The items of each
/// Director form a list too, in the order of the message.
///
/// Every item, envelope and range is an entry of seven numbers in pooled memory, and is known by its address. The index
/// thus allocates no object for an item.
@SuppressWarnings("EnumOrdinal") // An entry can store only numbers.
final class ExportIndex {
    static final int NONE = -1;

    // The levels of a message.
    static final int REQUEST = 0;
    static final int RESOURCE = 1;
    static final int SCOPE = 2;
    static final int SPAN = 3;

    private static final int ENTRY_BYTES = 28;
    private static final ScopeField[] SCOPE_FIELDS = ScopeField.values();

    // The byte offsets of the numbers in an item's entry. A range uses the first three, and an envelope uses
    // `PARENT` too.
    private static final int START = 0;
    private static final int LENGTH = 4;
    private static final int NEXT = 8;
    private static final int PARENT = 12;
    private static final int RESOURCE_CHILD_BYTES = 16;
    private static final int SCOPE_CHILD_BYTES = 20;
    private static final int ORDINAL = 24;

    // The byte offsets of the numbers in an envelope's entry.
    private static final int FIRST_RANGE = 0;
    private static final int LAST_RANGE = 4;
    private static final int OWN_BYTES = 8;
    private static final int RANGES = 16;
    private static final int SCOPE_FIELD = 20;

    /// The level of the items that are routed: [#SPAN] in a split by trace, and [#RESOURCE] in a split by
    /// resource.
    final int itemLevel;

    private final BytePages entries;
    private final PartRouter router;
    private int[] firstItems = {NONE};
    private int[] lastItems = {NONE};
    private BitSet unwanted = new BitSet(0);
    private int openEnvelope = NONE;
    private int items;
    private int leftOut;
    /// The number of Directors that have an item.
    private int directors;

    // The last key and its Director are cached, since the spans of a trace often follow each other.
    private long lastKeyHigh;
    private long lastKeyLow;
    private int lastDirector = NONE;

    ExportIndex(HeldMemory memory, PartRouter router, int itemLevel) {
        this.itemLevel = itemLevel;
        entries = new BytePages(memory, SplitLimits.ENTRIES_MAX * ENTRY_BYTES);
        this.router = router;
    }

    void leaveOut(BitSet ordinals) {
        unwanted = ordinals;
    }

    /// Opens the envelope of the request, or of a resource in the open request.
    void open() throws ExportRefused {
        open(ScopeField.LIBRARY);
    }

    /// Begins a scope in the open resource.
    void openScope(ScopeField field) throws ExportRefused {
        if (field.compareTo(scopeField(openEnvelope)) < 0) {
            entries.setInt(openEnvelope + SCOPE_FIELD, field.ordinal());
        }
        open(field);
    }

    void close() {
        openEnvelope = parent(openEnvelope);
    }

    /// Adds the message's bytes from `start` to `end` to the open envelope as a run of own fields, which are
    /// fields other than its children.
    void addOwnFields(int start, int end) throws ExportRefused {
        int range = addRange(start, end);
        int last = entries.getInt(openEnvelope + LAST_RANGE);
        entries.setInt(last == NONE ? openEnvelope + FIRST_RANGE : last + NEXT, range);
        entries.setInt(openEnvelope + LAST_RANGE, range);
        entries.setInt(openEnvelope + OWN_BYTES, ownBytes(openEnvelope) + end - start);
        entries.setInt(openEnvelope + RANGES, ranges(openEnvelope) + 1);
    }

    /// Adds an item to the open envelope, and to the list of the Director that its key leads to, unless it is
    /// to be left out.
    void addItem(int start, int end, long keyHigh, long keyLow) throws ExportRefused {
        int ordinal = items + leftOut;
        if (unwanted.get(ordinal)) {
            leftOut++;
            return;
        }
        if (lastDirector == NONE || keyHigh != lastKeyHigh || keyLow != lastKeyLow) {
            lastDirector = Objects.checkIndex(router.directorOf(keyHigh, keyLow), SplitLimits.PARTS_MAX);
            makeRoomFor(lastDirector);
            lastKeyHigh = keyHigh;
            lastKeyLow = keyLow;
        }
        int item = addRange(start, end);
        entries.setInt(item + PARENT, openEnvelope);
        entries.setInt(item + ORDINAL, ordinal);
        if (firstItems[lastDirector] == NONE) {
            firstItems[lastDirector] = item;
            directors++;
        } else {
            setNext(lastItems[lastDirector], item);
        }
        lastItems[lastDirector] = item;
        items++;
    }

    private void makeRoomFor(int director) {
        int before = firstItems.length;
        if (director >= before) {
            firstItems = Arrays.copyOf(firstItems, 2 * director);
            lastItems = Arrays.copyOf(lastItems, 2 * director);
            Arrays.fill(firstItems, before, firstItems.length, NONE);
        }
    }

    int items() {
        return items;
    }

    int leftOut() {
        return leftOut;
    }

    /// Returns a number above the index of every Director that has an item.
    int directorsEnd() {
        return firstItems.length;
    }

    /// Returns how many items come before `item` in the message, including those that are left out.
    int ordinal(int item) {
        return entries.getInt(item + ORDINAL);
    }

    /// Returns the index of the Director that gets all items, or [#NONE] if there is no item or several
    /// Directors get some.
    int onlyDirector() {
        return directors == 1 ? lastDirector : NONE;
    }

    int firstItem(int director) {
        return firstItems[director];
    }

    int start(int itemOrRange) {
        return entries.getInt(itemOrRange + START);
    }

    int length(int itemOrRange) {
        return entries.getInt(itemOrRange + LENGTH);
    }

    int next(int itemOrRange) {
        return entries.getInt(itemOrRange + NEXT);
    }

    void setNext(int item, int next) {
        entries.setInt(item + NEXT, next);
    }

    int parent(int itemOrEnvelope) {
        return entries.getInt(itemOrEnvelope + PARENT);
    }

    /// Returns the size in bytes that the children of a resource or scope have in one part.
    ///
    /// @param firstItem the first item of that resource or scope in the part, whose entry stores the size
    /// @param level `RESOURCE` or `SCOPE`
    int childBytes(int firstItem, int level) {
        return entries.getInt(firstItem + (level == SCOPE ? SCOPE_CHILD_BYTES : RESOURCE_CHILD_BYTES));
    }

    void setChildBytes(int firstItem, int level, int bytes) {
        entries.setInt(firstItem + (level == SCOPE ? SCOPE_CHILD_BYTES : RESOURCE_CHILD_BYTES), bytes);
    }

    int firstRange(int envelope) {
        return entries.getInt(envelope + FIRST_RANGE);
    }

    int ranges(int envelope) {
        return entries.getInt(envelope + RANGES);
    }

    int ownBytes(int envelope) {
        return entries.getInt(envelope + OWN_BYTES);
    }

    /// Returns, for a scope, the field of its resource in which it stands, and for a resource, the newest field
    /// in which it has a scope.
    ScopeField scopeField(int envelope) {
        return SCOPE_FIELDS[entries.getInt(envelope + SCOPE_FIELD)];
    }

    private void open(ScopeField field) throws ExportRefused {
        int envelope = addEntry();
        entries.setInt(envelope + FIRST_RANGE, NONE);
        entries.setInt(envelope + LAST_RANGE, NONE);
        entries.setInt(envelope + OWN_BYTES, 0);
        entries.setInt(envelope + PARENT, openEnvelope);
        entries.setInt(envelope + RANGES, 0);
        entries.setInt(envelope + SCOPE_FIELD, field.ordinal());
        openEnvelope = envelope;
    }

    private int addRange(int start, int end) throws ExportRefused {
        int range = addEntry();
        entries.setInt(range + START, start);
        entries.setInt(range + LENGTH, end - start);
        entries.setInt(range + NEXT, NONE);
        return range;
    }

    private int addEntry() throws ExportRefused {
        int entry = entries.size();
        if (entry == SplitLimits.ENTRIES_MAX * ENTRY_BYTES) {
            throw ExportRefused.tooLarge(
                    "export", SplitLimits.ENTRIES_MAX, "spans, scopes, resources and their fields");
        }
        entries.extend(ENTRY_BYTES);
        return entry;
    }
}
