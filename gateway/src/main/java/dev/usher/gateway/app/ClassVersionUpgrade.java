package dev.usher.gateway.app;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// Copies the classes of a jar in the format of Java 8: the same code, with stack maps. `gateway/bin/usher` does this
/// for picocli, whose format is that of Java 5. Java 25 keeps such classes out of its AOT cache, so every command
/// would load and verify 170 of them.
public final class ClassVersionUpgrade {

    private ClassVersionUpgrade() {}

    /// @param arguments the jar, which must be on the class path, and its copy
    public static void main(String[] arguments) throws IOException {
        var format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform version = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element);
        var upgrade = version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
        try (var in = new ZipFile(arguments[0]);
                var out = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
            for (var entry : in.stream().toList()) {
                if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF")) {
                    out.putNextEntry(new ZipEntry(entry.getName()));
                    out.write(format.transformClass(
                            format.parse(in.getInputStream(entry).readAllBytes()), upgrade));
                }
            }
        }
    }
}
