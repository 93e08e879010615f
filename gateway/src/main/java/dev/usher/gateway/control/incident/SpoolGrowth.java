package dev.usher.gateway.control.incident;

import dev.usher.gateway.core.verdict.ListenerFigures;

/// Tells by how much a spool has grown in each step. A step's flow has only the messages that came in during that step,
/// and lacks those that had waited in memory first. The spool's level has both, but is read a moment apart, so the
/// higher of the two sums counts. What is set aside is no growth. *Not thread-safe.*
final class SpoolGrowth {
    private long level;
    private long waiting;
    private long aside;
    private long byFlow;
    private long byLevel;

    long inLastStep(ListenerFigures listener) {
        var step = listener.steps().getLast();
        var spool = listener.spool();
        long messages = spool == null ? 0 : spool.backlog();
        long asideNow = spool == null ? 0 : spool.aside();
        if (level == 0 && messages == 0) {
            byFlow = 0;
            byLevel = 0;
        }
        long before = Math.max(byFlow, byLevel);
        long spooled = Math.round(step.flow().spooled().count());
        byFlow += Math.max(0, spooled - Math.max(0, asideNow - aside));
        aside = asideNow;
        // Any more was adopted from a predecessor, which has counted it.
        long own = Math.max(
                0, waiting - step.waiting() + Math.round(step.flow().in().count()));
        byLevel += Math.clamp(messages - level, 0, own);
        level = messages;
        waiting = step.waiting();
        return Math.max(byFlow, byLevel) - before;
    }
}
