package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.NONE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.REQUEST;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.RESOURCE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.SCOPE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.SPAN;

/// Writes the message of one planned part. It can pause inside an item or an envelope. *Confined to one event loop.*
final class PartWriting implements SplitStage {
    private static final int ENTRY_PRICE = 30;

    /// The ordinal of each item that is written; see [SplitPart#ordinals].
    final int[] ordinals;

    private final BytePages message;
    private final ExportIndex index;
    private final EnvelopeSyntax syntax;
    private final BytePages out;
    /// The envelope of each level that the part has open.
    private final int[] envelopes = new int[SPAN];

    private int item;
    private int itemsLeft;
    /// The level of the next child, which is the number of envelopes whose own fields are written.
    private int level = REQUEST;

    private boolean inOwnFields;
    private int range = NONE;
    private boolean needsSeparator;
    private int copyPosition;
    private int copyEnd;

    PartWriting(BytePages message, ExportIndex index, EnvelopeSyntax syntax, PartPlanning.Plan plan, BytePages out) {
        this.message = message;
        this.index = index;
        this.syntax = syntax;
        this.out = out;
        item = plan.firstItem();
        itemsLeft = plan.items();
        ordinals = new int[itemsLeft];
    }

    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (budget.isLeft()) {
            if (copyPosition < copyEnd) {
                int count = budget.affordable(1, copyEnd - copyPosition);
                out.append(message, copyPosition, count);
                copyPosition += count;
                budget.spendOnCopy(count);
                continue;
            }
            if (inOwnFields) {
                nextOwnFields();
            } else if (itemsLeft > 0) {
                nextChild();
            } else {
                closeDownTo(REQUEST);
                return true;
            }
            budget.spend(ENTRY_PRICE);
        }
        return false;
    }

    private void nextOwnFields() throws ExportRefused {
        separate();
        if (range == NONE) {
            syntax.openChildren(out, level, index.scopeField(envelopes[level]));
            inOwnFields = false;
            level++;
        } else {
            beginCopy(range);
            range = index.next(range);
        }
    }

    /// Begins the next item, or the outermost of its envelopes that is not open.
    private void nextChild() throws ExportRefused {
        int scope = index.parent(item);
        if (level == SPAN && scope != envelopes[SCOPE]) {
            closeDownTo(index.parent(scope) == envelopes[RESOURCE] ? SCOPE : RESOURCE);
        }
        separate();
        if (level == index.itemLevel) {
            beginCopy(item);
            ordinals[ordinals.length - itemsLeft] = index.ordinal(item);
            item = index.next(item);
            itemsLeft--;
            return;
        }
        int envelope = scope;
        for (int above = index.itemLevel - 1; above > level; above--) {
            envelope = index.parent(envelope);
        }
        // No format states the size of the request.
        int childBytes = level == REQUEST ? 0 : index.childBytes(item, level);
        syntax.open(out, level, index.scopeField(envelope), syntax.ownBytes(index, envelope) + childBytes);
        envelopes[level] = envelope;
        range = index.firstRange(envelope);
        inOwnFields = true;
    }

    private void closeDownTo(int childLevel) throws ExportRefused {
        for (; level > childLevel; level--) {
            syntax.close(out);
        }
    }

    private void separate() throws ExportRefused {
        if (needsSeparator) {
            syntax.separate(out);
            needsSeparator = false;
        }
    }

    private void beginCopy(int itemOrRange) {
        copyPosition = index.start(itemOrRange);
        copyEnd = copyPosition + index.length(itemOrRange);
        needsSeparator = true;
    }
}
