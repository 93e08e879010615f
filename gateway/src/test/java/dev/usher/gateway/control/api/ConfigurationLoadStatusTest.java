package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigurationLoadStatusTest {
    private final ConfigurationLoadStatus loaded = new ConfigurationLoadStatus(1, null);

    @Test
    void noProblemHidesAnother() {
        var status = loaded.withProblems(List.of("list")).withProblems(List.of("list", "certificate"));

        assertThat(status.reloadProblem()).isEqualTo("list\ncertificate");
    }

    @Test
    void withoutProblemsThereIsNone() {
        assertThat(loaded.withProblems(List.of()).reloadProblem()).isNull();
    }
}
