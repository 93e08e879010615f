package dev.usher.gateway.control.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Key;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangePlan;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RecordedChange;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.rules.DeviceRules;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.ProposedRows;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans the import of Devices by one request, which makes all its changes or none. Each Device is an ordinary creation
/// or update, with an activity entry of its own. *Confined to one transaction.*
public final class DeviceImport {

    /// The most Devices that one request may import, so that other transactions wait only briefly.
    public static final int DEVICES_MAX = 250;

    static final String ATTRIBUTES = "attributes";

    /// How many Devices an import created, changed and left unchanged.
    ///
    /// @param imported how many Devices were new
    /// @param updated how many Devices existed with other values
    public record Counts(int imported, int updated, int unchanged) {}

    private final ValidationContext stored;
    private final ChangeAuthor author;
    private final boolean mayUpdate;
    private final long now;
    private final Map<String, DeviceRow> byName = new HashMap<>();
    private final Map<String, DeviceRow> byAddress = new HashMap<>();
    private final Set<String> seenNames = new HashSet<>();
    private final List<RuleViolation> errors = new ArrayList<>();
    private final List<RuleViolation> warnings = new ArrayList<>();
    private final List<Consumer<ChangeTransaction>> writes = new ArrayList<>();
    private final List<DeviceRow> rerouted = new ArrayList<>();

    DeviceImport(ValidationContext stored, ChangeAuthor author, boolean mayUpdate, long now) {
        this.stored = stored;
        this.author = author;
        this.mayUpdate = mayUpdate;
        this.now = now;
        stored.devices().forEach(this::index);
    }

    ChangePlan<Counts> plan(String json) {
        var violations = new RuleViolationCollector();
        var devices = violations.read(json, DeviceImport::readItems);
        if (devices == null || !violations.hasNoErrors()) {
            return ChangePlan.rejected(violations.errors());
        }
        for (int i = 0; i < devices.size(); i++) {
            add(i, planOf(devices.get(i)));
        }
        if (byName.size() > DeviceRules.COUNT_MAX) {
            return ChangePlan.rejected(
                    Code.LIMIT_REACHED, byName.size() + " Devices (expected: at most " + DeviceRules.COUNT_MAX + ")");
        }
        if (!errors.isEmpty()) {
            return ChangePlan.rejected(errors);
        }
        int created = byName.size() - stored.devices().size();
        var counts = new Counts(created, writes.size() - created, devices.size() - writes.size());
        var rows = new ProposedRows(List.of(), List.of(), List.of(), rerouted, List.of());
        return new ChangePlan<>(
                new ChangeResult.Done<>(counts, !writes.isEmpty(), warnings, rows), writes, null, RecordedChange.NONE);
    }

    /// Reads the list `devices`, and returns each item as the JSON body of a request for one Device. The rules
    /// check its values later.
    private static List<JsonObject> readItems(ConfigSection body) {
        int count = body.count("devices");
        if (count < 1 || count > DEVICES_MAX) {
            body.addMistake("devices", count + " Devices (expected: 1.." + DEVICES_MAX + ")");
        }
        var items = body.list("devices", item -> {
            var device = new JsonObject();
            DeviceRow.KEYS.keys().stream()
                    .map(Key::name)
                    .filter(item::containsKey)
                    .forEach(key ->
                            device.put(key, key.equals(ATTRIBUTES) ? readAttributes(item) : readText(item, key)));
            item.rejectUnknownKeys();
            return device;
        });
        body.rejectUnknownKeys();
        return items;
    }

    private static @Nullable String readText(ConfigSection section, String key) {
        return section.freeText(key, "a text", text -> text);
    }

    private static JsonObject readAttributes(ConfigSection item) {
        var attributes = new JsonObject();
        var _ = item.section(ATTRIBUTES, section -> {
            section.keys().forEach(name -> attributes.put(name, readText(section, name)));
            section.rejectUnknownKeys();
            return attributes;
        });
        return attributes;
    }

    private ChangePlan<DeviceRow> planOf(JsonObject device) {
        var name = Objects.toString(device.getValue("name"), "");
        var before = byName.get(name);
        var address = DeviceRow.addressOrNull(Objects.toString(device.getValue("address"), ""));
        // The rules search their Devices one by one, so they get only those that can be in the way.
        var rivals = Stream.of(before, byAddress.get(address))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        var context = new ValidationContext(
                stored.directors(), stored.clusters(), rivals, stored.declared(), stored.connected());
        if (!seenNames.add(name) || before == null) {
            return DeviceEditor.creationPlan(context, author, device.encode(), now);
        }
        // A table may have columns for only some attributes, and an empty cell changes nothing.
        if (device.getValue(ATTRIBUTES) instanceof JsonObject attributes) {
            before.attributes().forEach(attributes.getMap()::putIfAbsent);
        }
        var update = DeviceEditor.updatePlan(context, author, before, device.encode());
        return mayUpdate || update.entry() == null
                ? update
                : ChangePlan.rejected(List.of(new RuleViolation(
                        "/name",
                        Code.NAME_TAKEN,
                        "name: " + name + " exists with other values (expected: the permission DEVICE_UPDATE)")));
    }

    private void add(int index, ChangePlan<DeviceRow> plan) {
        if (plan.outcome() instanceof ChangeResult.Rejected<DeviceRow>(var violations)) {
            violations.forEach(each -> errors.add(at(index, each)));
        } else if (plan.outcome() instanceof ChangeResult.Done<DeviceRow> done && done.changed()) {
            done.warnings().forEach(each -> warnings.add(at(index, each)));
            rerouted.addAll(done.rows().devices());
            index(done.value());
            writes.add(plan::write);
        }
    }

    /// Records a Device under its name and its address. An address that a Device gives up stays taken, so that
    /// the order of the items does not matter.
    private void index(DeviceRow device) {
        byName.put(device.name(), device);
        if (device.address() != null) {
            byAddress.put(device.address(), device);
        }
    }

    private static RuleViolation at(int index, RuleViolation violation) {
        return new RuleViolation("/devices/" + index + violation.pointer(), violation.code(), violation.detail());
    }
}
