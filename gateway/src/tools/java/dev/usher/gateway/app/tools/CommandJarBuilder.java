package dev.usher.gateway.app.tools;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;

/// Writes one jar with what the commands that call the management API need, for `gateway/bin/usher`. Opening all
/// libraries of the gateway would take longer than such a call.
public final class CommandJarBuilder {

    private static final List<String> LIBRARIES = List.of(
            "usher-membership",
            "usher-tools",
            "picocli",
            "vertx-core",
            "jackson-core",
            "netty-buffer",
            "netty-common",
            "snakeyaml",
            "commons-io",
            "ipaddress");

    private CommandJarBuilder() {}

    /// @param arguments `usher.jar`, which must be on the class path, and the jar to write
    public static void main(String[] arguments) throws IOException {
        var usher = Path.of(arguments[0]);
        Manifest manifest;
        try (var in = new JarFile(usher.toFile())) {
            manifest = in.getManifest();
        }
        var classPath = String.valueOf(manifest.getMainAttributes().remove(Attributes.Name.CLASS_PATH));
        var written = new HashSet<>(Set.of(JarFile.MANIFEST_NAME));
        try (var out =
                new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(Path.of(arguments[1]))), manifest)) {
            out.setLevel(Deflater.NO_COMPRESSION);
            copy(usher, out, written);
            for (var library : classPath.split(" ", -1)) {
                if (LIBRARIES.stream().anyMatch(name -> library.startsWith("lib/" + name))) {
                    copy(usher.resolveSibling(library), out, written);
                }
            }
        }
    }

    private static void copy(Path jar, JarOutputStream out, Set<String> written) throws IOException {
        try (var in = new JarFile(jar.toFile(), false, JarFile.OPEN_READ, Runtime.version())) {
            for (var entry : in.versionedStream().toList()) {
                var name = entry.getName();
                if (!entry.isDirectory() && written.add(name)) {
                    var bytes = in.getInputStream(entry).readAllBytes();
                    out.putNextEntry(new ZipEntry(name));
                    out.write(name.startsWith("picocli/") && name.endsWith(".class") ? asJava8(bytes) : bytes);
                }
            }
        }
    }

    /// The same code, with stack maps. Java 25 keeps classes in picocli's format, that of Java 5, out of its AOT
    /// cache, so every command would load and verify 170 of them.
    private static byte[] asJava8(byte[] classFile) {
        var format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        ClassTransform version = (builder, element) -> builder.with(
                element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element);
        return format.transformClass(
                format.parse(classFile),
                version.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }
}
