package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.ReadTransaction;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceImportTest {

    private static final JsonObject DEVICE = JsonObject.of("name", "fw", "type", "PA, 440", "address", "10.0.0.1");

    private final TestClusterEditing editors = new TestClusterEditing();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fw,\"PA, 440\",10.0.0.1,",
                "fw\tPA, 440\t10.0.0.1",
                "```csv\nname;type;ip\nfw;PA, 440;10.0.0.1\n```",
                "\uFEFFsep=;\r\nOur Devices by name and type;;\r\n;;\r\nIP Address;Site;Device Name;TYPE\r\n10.0.0.1;Rome; fw ;PA, 440;;\r\n",
                "# name, address, type\nfw, 10.0.0.1, \"PA, 440\"\n# gone, 10.0.0.2, x",
                "#|hostname|type|ip\n1|fw|PA, 440|10.0.0.1\nname,type"
            })
    void tablesAreReadAsPeopleSaveThem(String text) {
        var table = DeviceListReader.read(text);

        assertThat(table.mistakes()).isEmpty();
        assertThat(table.devices()).map(DeviceListReader.DeviceLine::device).containsExactly(DEVICE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,type\nfw,PA, 440",
                "name,type\nfw,\"PA",
                "name,type\nfw,\"PA\" 440",
                "\nname,address,ip",
                "\nGerät;Typ"
            })
    void whatIsAmbiguousIsAMistakeOfItsLine(String text) {
        assertThat(DeviceListReader.read(text).mistakes()).containsOnlyKeys(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "fw,x,10.0.0.1\n#old,x,10.0.0.2\n# a remark",
                "Site;Name;Type\n#NV;old;x\nRom;fw;x\n;;",
                "Site,Name,Type\n\"#N/A\",old,x\nRome,fw,x",
                "# Devices,,,\n#old,x,10.0.0.2\nname,type\nfw,x",
                "name,type,Adres\nfw,x,10.0.0.1"
            })
    void aRowOrAnAddressThatIsLeftOutGetsAWarning(String text) {
        var table = DeviceListReader.read(text);

        assertThat(table.devices()).map(row -> row.device().getString("name")).containsExactly("fw");
        assertThat(table.notes().warnings()).singleElement().asString().startsWith("line 2: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#2", "'s-Gravenhage'", "=x", "10.0.0.1 // lab", "19\" rack", "a\u200Cb"})
    void aTypeKeepsTheSignsThatAListOfSourcesDrops(String type) {
        var table = DeviceListReader.read("name,type\nfw," + type);

        assertThat(table.devices()).map(row -> row.device().getString("type")).containsExactly(type);
    }

    @Test
    void aRequestIsImportedWholeOrNotAtAll() {
        assertThat(codes(importAll(List.of(DEVICE, DEVICE), true))).containsExactly("name_taken", "address_taken");
        assertThat(codes(importAll(Collections.nCopies(DeviceImport.DEVICES_MAX + 1, DEVICE), true)))
                .containsExactly("invalid_value");
        assertThat(editors.store.activityLog()).isEmpty();
    }

    @Test
    void whoMayOnlyCreateCanRepeatAnImportButChangesNoDevice() {
        done(importAll(List.of(DEVICE), false));

        assertThat(done(importAll(List.of(DEVICE), false))).isEqualTo(new DeviceImport.Counts(0, 0, 1));
        assertThat(codes(importAll(List.of(DEVICE.copy().put("type", "other")), false)))
                .containsExactly("name_taken");
    }

    @Test
    void columnsOfAttributesAddToThoseThatADeviceHas() {
        importTable("name,type,Tenant,attribute.siteId,Owner\nfw,x,net,rome,Ann");

        importTable("name,tenant,attribute.siteId\nfw,pay,");

        assertThat(editors.store.read(ReadTransaction::devices).join())
                .map(DeviceRow::attributes)
                .containsExactly(Map.of("tenant", "pay", "siteId", "rome"));
    }

    @Test
    void anAttributeThatCannotBeAHeaderIsRefused() {
        var device = DEVICE.copy().put("attributes", JsonObject.of("tenant", "a\r\nb"));

        assertThat(codes(importAll(List.of(device), true))).containsExactly("invalid_value");
    }

    private void importTable(String text) {
        var rows = DeviceListReader.read(text).devices();
        done(importAll(rows.stream().map(DeviceListReader.DeviceLine::device).toList(), true));
    }

    private CompletableFuture<ChangeResult<DeviceImport.Counts>> importAll(
            List<JsonObject> devices, boolean mayUpdate) {
        return editors.devices.importAll(
                AUTHOR, JsonObject.of("devices", devices).encode(), mayUpdate, false);
    }
}
