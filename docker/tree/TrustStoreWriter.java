import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/// `TrustStoreWriter FOLDER FILE`: writes the PEM certificates of a folder as a trust store for Java. It has no
/// password, and so no salt and no dates: the same certificates give the same bytes.
final class TrustStoreWriter {

    public static void main(String[] arguments) throws Exception {
        System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
        System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        var parser = CertificateFactory.getInstance("X.509");
        try (var files = Files.list(Path.of(arguments[0]))) {
            for (var file : files.sorted().toList()) {
                // From the URI, which is ASCII in every locale.
                var alias = file.toUri().getRawPath().replaceAll(".*/", "");
                try (var in = Files.newInputStream(file)) {
                    store.setCertificateEntry(alias, parser.generateCertificate(in));
                }
            }
        }
        try (var out = Files.newOutputStream(Path.of(arguments[1]))) {
            store.store(out, null);
        }
    }
}
