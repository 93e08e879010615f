package dev.usher.gateway.upgrade.surface;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/// Lists the methods, messages, fields and enum values of all `.proto` files, from the descriptors of their classes.
final class ProtoSurface {
    private static final Pattern PACKAGE_AND_MESSAGE =
            Pattern.compile("(?s)java_package = \"([\\w.]+)\".*?\nmessage (\\w+)");

    private ProtoSurface() {}

    static SurfaceList list() {
        var list = new SurfaceList();
        for (var path : ProjectFiles.find(ProjectFiles.ROOT.resolve("membership/src/main/proto"), ".proto")) {
            var file = descriptor(path);
            file.getMessageTypes().forEach(message -> addMessage(list, message));
            file.getEnumTypes().forEach(type -> addEnum(list, type));
            file.getServices().stream()
                    .flatMap(service -> service.getMethods().stream())
                    .forEach(method -> list.put(
                            method.getFullName(),
                            "type",
                            side(method.isClientStreaming(), method.getInputType()) + " returns "
                                    + side(method.isServerStreaming(), method.getOutputType())));
        }
        return list;
    }

    private static FileDescriptor descriptor(Path file) {
        var found = PACKAGE_AND_MESSAGE.matcher(ProjectFiles.read(file));
        if (!found.find()) {
            throw new IllegalStateException(file + " (expected: java_package and a message)");
        }
        try {
            var message = Class.forName(found.group(1) + "." + found.group(2));
            return ((Descriptor) message.getMethod("getDescriptor").invoke(null)).getFile();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(file + " (expected: generated classes)", e);
        }
    }

    private static String side(boolean isStream, Descriptor message) {
        return (isStream ? "stream " : "") + message.getFullName();
    }

    private static void addMessage(SurfaceList list, Descriptor message) {
        list.put(message.getFullName(), "type", "message");
        for (var field : message.getFields()) {
            list.put(field.getFullName(), "number", field.getNumber());
            list.put(field.getFullName(), "type", (field.isRepeated() ? "repeated " : "") + type(field));
            if (field.getRealContainingOneof() != null) {
                list.put(
                        field.getFullName(),
                        "oneof",
                        field.getRealContainingOneof().getName());
            }
        }
        message.getNestedTypes().forEach(nested -> addMessage(list, nested));
        message.getEnumTypes().forEach(type -> addEnum(list, type));
    }

    private static String type(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private static void addEnum(SurfaceList list, EnumDescriptor type) {
        list.put(type.getFullName(), "type", "enum");
        type.getValues().forEach(value -> list.put(value.getFullName(), "number", value.getNumber()));
    }
}
