package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.NONE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.REQUEST;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.RESOURCE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.SCOPE;
import static dev.usher.gateway.data.relay.exportsplit.ExportIndex.SPAN;

import java.util.Queue;

/// Divides the items of each Director into parts, and works out the exact size of each part and of each envelope in
/// it. An export whose parts would be too many or too large is thus refused before any part has memory. Where the items
/// are resources, the request stands in the place of their scope, and there is no other envelope.
/// *Confined to one event loop.*
final class PartPlanning implements SplitStage {
    /// The most bytes by which the protobuf lengths in front of a scope and of its resource can grow together
    /// when items are added.
    private static final int LENGTHS_GROWTH_MAX = 8;

    private static final int ITEM_PRICE = 15;
    private static final int ROUND_PRICE = 80;

    /// The plan of one part, which holds `items` items of a Director's list, from `firstItem` on. `bytes` is
    /// the size of its message, without compression and gRPC prefix.
    record Plan(int director, int firstItem, int items, int bytes) {}

    private final ExportIndex index;
    private final EnvelopeSyntax syntax;
    private final SplitLimits limits;
    private final Queue<Plan> plans;
    private long plannedBytes;
    private int director;
    private int item;

    // The state of the part that is being planned.
    private int items;
    private int firstItem;
    private int lastItem;
    private int partBytes;
    private int scope = NONE;
    private int resource = NONE;
    private int firstOfScope;
    private int firstOfResource;
    /// The size in bytes of the open scope's items in this part, with their separators. `scopeBytes` and
    /// `resourceBytes` are the whole sizes of the open scope and resource.
    private int itemBytes;

    private int scopeBytes;
    private int resourceBytes;
    /// The size in bytes of the open resource's earlier scopes in this part, each with its separator.
    /// `earlierResourceBytes` is the size of the part's earlier resources, counted likewise.
    private int earlierScopeBytes;

    private int earlierResourceBytes;

    PartPlanning(ExportIndex index, EnvelopeSyntax syntax, SplitLimits limits, Queue<Plan> plans) {
        this.index = index;
        this.syntax = syntax;
        this.limits = limits;
        this.plans = plans;
        item = index.firstItem(0);
    }

    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (budget.isLeft()) {
            if (item == NONE) {
                closePart();
                if (++director == index.directorsEnd()) {
                    return true;
                }
                item = index.firstItem(director);
            } else if (isSuperseded(index.parent(item))) {
                item = index.next(item);
            } else if (!tryAdd(budget)) {
                closePart();
            }
            budget.spend(ROUND_PRICE);
        }
        return false;
    }

    /// Whether a scope is left out of the parts, because it stands in an older [ScopeField] than another scope
    /// of its resource. Always false in a split by resource.
    private boolean isSuperseded(int itemScope) {
        return index.itemLevel == SPAN && index.scopeField(itemScope) != index.scopeField(index.parent(itemScope));
    }

    /// Adds the current item to the open part, with the next items of its scope that are certain to fit.
    /// Returns false instead if the part has other items and would become too large. The part must then be
    /// closed, so its running sizes no longer matter.
    private boolean tryAdd(StepBudget budget) {
        enterScope(index.parent(item));
        itemBytes += index.length(item);
        int bytes = measure();
        if (items == 0) {
            firstItem = item;
        } else if (bytes > limits.partBytesMax()) {
            return false;
        } else {
            // This takes superseded items out of the list.
            index.setNext(lastItem, item);
        }
        passItem();
        addRestOfScope(limits.partBytesMax() - bytes - LENGTHS_GROWTH_MAX, budget);
        partBytes = measure();
        if (index.itemLevel == SPAN) {
            index.setChildBytes(firstOfScope, SCOPE, itemBytes);
            index.setChildBytes(firstOfResource, RESOURCE, earlierScopeBytes + scopeBytes);
        }
        return true;
    }

    /// Adds the next items of the same scope, as far as they are certain to fit without measuring their envelopes.
    private void addRestOfScope(int roomBytes, StepBudget budget) {
        long itemBytesMax = (long) itemBytes + roomBytes;
        while (item != NONE && index.parent(item) == scope && budget.isLeft()) {
            int bytes = itemBytes + syntax.separatorBytes() + index.length(item);
            if (bytes > itemBytesMax) {
                return;
            }
            itemBytes = bytes;
            passItem();
            budget.spend(ITEM_PRICE);
        }
    }

    private void passItem() {
        items++;
        lastItem = item;
        item = index.next(item);
    }

    /// Works out the sizes of the open scope and resource, and returns that of the part.
    private int measure() {
        if (index.itemLevel == RESOURCE) {
            return envelopeBytes(REQUEST, scope, itemBytes);
        }
        scopeBytes = envelopeBytes(SCOPE, scope, itemBytes);
        resourceBytes = envelopeBytes(RESOURCE, resource, earlierScopeBytes + scopeBytes);
        return envelopeBytes(REQUEST, index.parent(resource), earlierResourceBytes + resourceBytes);
    }

    private void enterScope(int itemScope) {
        if (itemScope == scope) {
            itemBytes += syntax.separatorBytes();
            return;
        }
        if (index.parent(itemScope) == resource) {
            earlierScopeBytes += scopeBytes + syntax.separatorBytes();
        } else {
            earlierResourceBytes = items == 0 ? 0 : earlierResourceBytes + resourceBytes + syntax.separatorBytes();
            earlierScopeBytes = 0;
            resource = index.parent(itemScope);
            firstOfResource = item;
        }
        scope = itemScope;
        firstOfScope = item;
        itemBytes = 0;
    }

    private int envelopeBytes(int level, int envelope, int childBytes) {
        return syntax.envelopeBytes(level, index.scopeField(envelope), syntax.ownBytes(index, envelope) + childBytes);
    }

    private void closePart() throws ExportRefused {
        if (items == 0) {
            return;
        }
        if (plans.size() == SplitLimits.PARTS_MAX) {
            throw ExportRefused.tooLarge("export", SplitLimits.PARTS_MAX, "parts");
        }
        plannedBytes += partBytes;
        long bytesMax = (long) SplitLimits.GROWTH_MAX * limits.exportBytesMax();
        if (plannedBytes > bytesMax) {
            throw ExportRefused.tooLarge("parts with their repeated resources and scopes", bytesMax, "bytes");
        }
        plans.add(new Plan(director, firstItem, items, partBytes));
        items = 0;
        scope = NONE;
        resource = NONE;
    }
}
