# Turns the CycloneDX list that Maven wrote into that of the application tree. Fails if a jar or native library of the
# tree has no entry, or an entry has no licence.

def files: $hashes | split("\n") | map(select(. != "") | {key: .[66:], value: .[:64]}) | from_entries;
def jdk($key): $release | capture("(^|\n)\($key)=\"(?<value>[^\"]*)\"").value;
def file_of: .evidence.occurrences[0].location;
def in_file($path):
  select(files[$path]) | .hashes = [{alg: "SHA-256", content: files[$path]}] | .evidence.occurrences = [{location: $path}];
def jar: "app/lib/\(.name)-\(.version)\((.purl | capture("classifier=(?<name>[^&]+)") | "-" + .name) // "").jar";

# A native library has the version of the jar that it came in.
def native($jar; $file; $name; $licence; $description):
  first(.components[] | select(.name == $jar)) as $from
  | {type: "library", "bom-ref": $name, $name, version: $from.version, licenses: [{expression: $licence}],
     description: "\($description) Unpacked from \($jar)."}
  | in_file(files | keys[] | select(startswith("native/" + $file)));

def other_parts:
  (.metadata.component | {type: "library", "bom-ref": "usher-tools", name: "usher-tools", version, licenses,
    description: "The programs that make Usher's start-up caches."} | in_file("app/lib/usher-tools.jar")),
  native("netty-transport-native-epoll"; "libnetty_transport"; "netty-epoll-native"; "Apache-2.0"; "Netty's epoll transport."),
  native("netty-tcnative-boringssl-static"; "libnetty_tcnative"; "netty-tcnative-native"; "Apache-2.0 AND ISC AND OpenSSL";
    "Netty's TLS engine, linked statically with BoringSSL and the Apache Portable Runtime."),
  native("sqlite-jdbc"; "libsqlitejdbc"; "sqlite-native"; "Apache-2.0 AND blessing"; "SQLite and its JNI binding."),
  ({type: "platform", "bom-ref": "openjdk", name: "openjdk", version: jdk("JAVA_RUNTIME_VERSION"), publisher: jdk("IMPLEMENTOR"),
    cpe: "cpe:2.3:a:oracle:openjdk:\(jdk("JAVA_VERSION")):*:*:*:*:*:*:*",
    description: "The Java runtime. runtime/legal has the notices of the libraries in it.",
    licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}]} | in_file("runtime/lib/modules")),
  ({type: "data", "bom-ref": "ca-certificates", name: "ca-certificates", version: $authorities,
    description: "Mozilla's certificate authorities.", licenses: [{license: {id: "MPL-2.0"}}]}
   | in_file("runtime/lib/security/cacerts"));

def require_none($problem): if . == [] then empty else error("\(join(", ")): \($problem)") end;

# Maven's serial number would be the same for different trees.
del(.serialNumber)
| .metadata.component |= in_file("app/usher.jar")
| .metadata.properties += [{name: "usher:revision", value: $revision}]
| .components |= map(in_file(jar))
| [other_parts] as $others
| .components += $others
| .metadata.component["bom-ref"] as $application
| [$application, .components[]["bom-ref"]] as $present
| .dependencies |= map(select(.ref | IN($present[])) | .dependsOn |= ((. // []) | map(select(IN($present[])))))
| (.dependencies[] | select(.ref == $application) | .dependsOn) += [$others[]["bom-ref"]]
| [.metadata.component, .components[]] as $parts
| ((files | keys) - ($parts | map(file_of)) | require_none("not in the SBOM (expected: an entry for each file)")),
  ($parts | map(select((.licenses // []) == []) | .name) | require_none("no licence (expected: at least one)")),
  .
