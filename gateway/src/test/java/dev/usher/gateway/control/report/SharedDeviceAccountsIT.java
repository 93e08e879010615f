package dev.usher.gateway.control.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.SampleDeviceAccounts;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.ListenerDevices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedDeviceAccountsIT {
    private static final ListenerName LISTENER = new ListenerName("syslog");

    @ParameterizedTest
    @CsvSource({
        "silent, new, there",
        "active, active, there",
        "active, silent, here",
        "new, silent, there",
        "silent, silent, there"
    })
    void theGatewayThatHearsADeviceOrHeardItLastIsShown(String earlierHere, String laterThere, String shown) {
        var others = List.of(new GatewayDeviceAccount("there", account(1, 2_000, laterThere)));

        var merged = GatewayDeviceAccount.merge("here", listeners(List.of(account(1, 1_000, earlierHere))), others);

        assertThat(merged).singleElement().matches(each -> shown.equals(each.gateway()));
    }

    @Test
    void anAccountIsReadAsItWasWrittenAlsoWithLaterFields() {
        SampleDeviceAccounts.all()
                .getFirst()
                .devices()
                .forEach(
                        account -> assertThat(StoredDeviceAccount.parse(StoredDeviceAccount.format(account) + " later"))
                                .usingRecursiveComparison()
                                .ignoringFields("lastSeenEpochMillis")
                                .isEqualTo(account));
    }

    @Test
    void ofTooManyAccountsTheEstablishedOnesAreShared(@TempDir Path folder) {
        int last = SharedDeviceAccounts.ACCOUNTS_MAX;
        var accounts = IntStream.rangeClosed(0, last)
                .mapToObj(number -> account(number, 1_000, number == last ? "active" : "new"))
                .toList();
        var ticker = Ticker.system();
        try (var store = SqlStore.open(new StoreSettings.DatabaseLocation.Sqlite(folder.resolve("usher.db")), ticker)) {
            new SharedDeviceAccounts(store, GatewayInstance.parse("there"), ticker)
                    .write(listeners(accounts), List.of())
                    .join();
            store.writeInternalState(transaction -> {
                        transaction.recordHeartbeat("there", "");
                        return true;
                    })
                    .join();

            var read = new SharedDeviceAccounts(store, GatewayInstance.parse("here"), ticker)
                    .ofOthers()
                    .join();

            assertThat(read).hasSize(last).contains(new GatewayDeviceAccount("there", accounts.getLast()));
        }
    }

    private static List<ListenerDevices> listeners(List<DeviceStatus> accounts) {
        return List.of(new ListenerDevices(LISTENER, accounts, 0, 0));
    }

    /// @param state `new` for an account without a usual gap
    private static DeviceStatus account(int address, long lastSeenMillis, String state) {
        return new DeviceStatus(
                LISTENER,
                IpAddress.v4(address),
                1,
                1,
                0,
                null,
                null,
                lastSeenMillis,
                state.equals("new") ? null : Duration.ofSeconds(1),
                state.equals("silent"),
                DeviceStatus.Rate.NONE,
                null,
                false);
    }
}
