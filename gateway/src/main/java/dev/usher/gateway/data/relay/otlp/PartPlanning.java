package dev.usher.gateway.data.relay.otlp;

import static dev.usher.gateway.data.relay.otlp.ExportIndex.NONE;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.REQUEST;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.RESOURCE;
import static dev.usher.gateway.data.relay.otlp.ExportIndex.SCOPE;

import java.util.Queue;

/// Divides the spans of each Director into parts, and works out the exact size of each part and of each envelope in
/// it. An export whose parts would be too many or too large is thus refused before any part has memory.
/// *Confined to one event loop.*
final class PartPlanning implements SplitStage {
    /// How much the lengths in front of a scope and of its resource can grow together.
    private static final int LENGTHS_GROWTH_MAX = 8;

    private static final int SPAN_PRICE = 15;
    private static final int ROUND_PRICE = 80;

    /// A part: `spans` spans of a Director's list, from `firstSpan` on, in a message of `bytes`.
    record Plan(int director, int firstSpan, int spans, int bytes) {}

    private final ExportIndex index;
    private final EnvelopeSyntax syntax;
    private final SplitLimits limits;
    private final Queue<Plan> plans;
    private long plannedBytes;
    private int director;
    private int span;

    // The open part.
    private int spans;
    private int firstSpan;
    private int lastSpan;
    private int partBytes;
    private int scope = NONE;
    private int resource = NONE;
    private int firstOfScope;
    private int firstOfResource;
    /// The size of the open scope's spans, and of that scope and the open resource as a whole.
    private int spanBytes;

    private int scopeBytes;
    private int resourceBytes;
    /// The size of the earlier scopes of the open resource, and of the earlier resources, each with its separator.
    private int earlierScopeBytes;

    private int earlierResourceBytes;

    PartPlanning(ExportIndex index, EnvelopeSyntax syntax, SplitLimits limits, Queue<Plan> plans) {
        this.index = index;
        this.syntax = syntax;
        this.limits = limits;
        this.plans = plans;
        span = index.firstSpan(0);
    }

    @Override
    public boolean advance(StepBudget budget) throws ExportRefused {
        while (budget.isLeft()) {
            if (span == NONE) {
                closePart();
                if (++director == TraceRouter.DIRECTORS_MAX) {
                    return true;
                }
                span = index.firstSpan(director);
            } else if (isSuperseded(index.parent(span))) {
                span = index.next(span);
            } else if (!tryAdd(budget)) {
                closePart();
            }
            budget.spend(ROUND_PRICE);
        }
        return false;
    }

    /// Whether the scope stands in an older field than another scope of its resource.
    private boolean isSuperseded(int spanScope) {
        return index.scopeField(spanScope) != index.scopeField(index.parent(spanScope));
    }

    /// Adds the span to the open part, unless the part has other spans and would become too large. The part must then
    /// be closed, so its running sizes no longer matter.
    private boolean tryAdd(StepBudget budget) {
        enterScope(index.parent(span));
        spanBytes += index.length(span);
        int bytes = measure();
        if (spans == 0) {
            firstSpan = span;
        } else if (bytes > limits.partBytesMax()) {
            return false;
        } else {
            // This takes superseded spans out of the list.
            index.setNext(lastSpan, span);
        }
        passSpan();
        addRestOfScope(limits.partBytesMax() - bytes - LENGTHS_GROWTH_MAX, budget);
        partBytes = measure();
        index.setChildBytes(firstOfScope, SCOPE, spanBytes);
        index.setChildBytes(firstOfResource, RESOURCE, earlierScopeBytes + scopeBytes);
        return true;
    }

    /// Adds the next spans of the same scope, as far as they are certain to fit without measuring their envelopes.
    private void addRestOfScope(int roomBytes, StepBudget budget) {
        long spanBytesMax = (long) spanBytes + roomBytes;
        while (span != NONE && index.parent(span) == scope && budget.isLeft()) {
            int bytes = spanBytes + syntax.separatorBytes() + index.length(span);
            if (bytes > spanBytesMax) {
                return;
            }
            spanBytes = bytes;
            passSpan();
            budget.spend(SPAN_PRICE);
        }
    }

    private void passSpan() {
        spans++;
        lastSpan = span;
        span = index.next(span);
    }

    /// Works out the sizes of the open scope and resource, and returns that of the part.
    private int measure() {
        scopeBytes = envelopeBytes(SCOPE, scope, spanBytes);
        resourceBytes = envelopeBytes(RESOURCE, resource, earlierScopeBytes + scopeBytes);
        return envelopeBytes(REQUEST, index.parent(resource), earlierResourceBytes + resourceBytes);
    }

    private void enterScope(int spanScope) {
        if (spanScope == scope) {
            spanBytes += syntax.separatorBytes();
            return;
        }
        if (index.parent(spanScope) == resource) {
            earlierScopeBytes += scopeBytes + syntax.separatorBytes();
        } else {
            earlierResourceBytes = spans == 0 ? 0 : earlierResourceBytes + resourceBytes + syntax.separatorBytes();
            earlierScopeBytes = 0;
            resource = index.parent(spanScope);
            firstOfResource = span;
        }
        scope = spanScope;
        firstOfScope = span;
        spanBytes = 0;
    }

    private int envelopeBytes(int level, int envelope, int childBytes) {
        return syntax.envelopeBytes(level, index.scopeField(envelope), syntax.ownBytes(index, envelope) + childBytes);
    }

    private void closePart() throws ExportRefused {
        if (spans == 0) {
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
        plans.add(new Plan(director, firstSpan, spans, partBytes));
        spans = 0;
        scope = NONE;
        resource = NONE;
    }
}
