package dev.usher.foundation.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;

class LocalResourceLimitTest {

    @Test
    void namesTheLimit() {
        assertThat(LocalResourceLimit.describe(new SocketException("Too many open files")))
                .contains("ulimit -n");
        assertThat(LocalResourceLimit.describe(new SocketException("Too many open files in system")))
                .contains("fs.file-max");
        assertThat(LocalResourceLimit.describe(new BindException("Cannot assign requested address")))
                .contains("ip_local_port_range");
        assertThat(LocalResourceLimit.describe(new SocketException("No buffer space available")))
                .contains("memory");
    }

    @Test
    void otherFailuresAreNotOfThisMachine() {
        assertThat(LocalResourceLimit.describe(new ConnectException("Connection refused")))
                .isNull();
        assertThat(LocalResourceLimit.describe(new ConnectException())).isNull();
    }
}
