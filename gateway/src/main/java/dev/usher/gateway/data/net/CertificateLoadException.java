package dev.usher.gateway.data.net;

import java.util.List;

/// Thrown when certificates cannot be loaded, with all problems found in them.
public final class CertificateLoadException extends Exception {

    private static final long serialVersionUID = 1;

    private final transient List<String> problems;

    CertificateLoadException(List<String> problems) {
        super(String.join("; ", problems));
        this.problems = List.copyOf(problems);
    }

    CertificateLoadException(String problem) {
        this(List.of(problem));
    }

    /// One sentence for each problem; it names the file.
    public List<String> problems() {
        return problems;
    }
}
