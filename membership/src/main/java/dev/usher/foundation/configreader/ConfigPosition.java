package dev.usher.foundation.configreader;

import org.snakeyaml.engine.v2.nodes.Node;

/// Position of a value in a document: key path, and line and column, both from 1.
record ConfigPosition(String path, int line, int column) {

    static ConfigPosition of(String path, Node node) {
        var mark = node.getStartMark().orElseThrow();
        return new ConfigPosition(path, mark.getLine() + 1, mark.getColumn() + 1);
    }

    ConfigPosition child(String key) {
        return new ConfigPosition(path.isEmpty() ? key : path + "." + key, line, column);
    }
}
