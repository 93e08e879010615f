package dev.usher.foundation.configreader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects mistakes and warnings while one configuration is read. *Confined to one thread.*
final class ConfigMistakeCollector {

    private static final Comparator<ConfigMistake> BY_POSITION =
            Comparator.comparingInt(ConfigMistake::line).thenComparingInt(ConfigMistake::column);

    /// The most mistakes, and the most warnings, that are kept. Further ones are dropped.
    private static final int COUNT_MAX = 10_000;

    private final String file;
    private final List<ConfigMistake> mistakes = new ArrayList<>();
    private final Set<ConfigPosition> reportedPositions = new HashSet<>();
    private final List<ConfigMistake> warnings = new ArrayList<>();

    ConfigMistakeCollector(String file) {
        this.file = file;
    }

    /// Adds a mistake, unless its position has one already: later ones there only follow from the first.
    void add(ConfigPosition position, String problem) {
        if (!isFull() && reportedPositions.add(position)) {
            mistakes.add(mistake(position, problem));
        }
    }

    void warn(ConfigPosition position, String problem) {
        if (warnings.size() < COUNT_MAX) {
            warnings.add(mistake(position, problem));
        }
    }

    /// Whether the limit of mistakes is reached, so that reading further is of no use.
    boolean isFull() {
        return mistakes.size() >= COUNT_MAX;
    }

    boolean isEmpty() {
        return mistakes.isEmpty();
    }

    List<ConfigMistake> mistakes() {
        return mistakes.stream().sorted(BY_POSITION).toList();
    }

    List<ConfigMistake> warnings() {
        return warnings.stream().sorted(BY_POSITION).distinct().toList();
    }

    private ConfigMistake mistake(ConfigPosition position, String problem) {
        return new ConfigMistake(file, position.line(), position.column(), position.path(), problem);
    }
}
