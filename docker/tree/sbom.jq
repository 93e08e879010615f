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

# Scanners need Maven's names. Hazelcast's notice has only titles, and not every library in its jar has kept its pom.
def maven_name:
  {"Jackson-core": "tools.jackson.core/jackson-core",
   "Jackson-jr: Jackson annotation support": "tools.jackson.jr/jackson-jr-annotation-support",
   "Jackson-jr: Objects (main)": "tools.jackson.jr/jackson-jr-objects",
   "everit-json-schema": "com.github.erosb/everit-json-schema",
   "HikariCP": "com.zaxxer/HikariCP",
   "Java Concurrency Tools Core Library": "org.jctools/jctools-core",
   "Objenesis": "org.objenesis/objenesis",
   "SnakeYAML Engine": "org.snakeyaml/snakeyaml-engine",
   "ClassGraph": "io.github.classgraph/classgraph",
   "JSON in Java": "org.json/json"}[.title]
    // error("\(.title): unknown library in Hazelcast's jar (expected: listed in maven_name)");

# The parts of Jackson that `copy_application` deletes from Hazelcast's jar.
def is_left_out: .title == "jackson-databind" or ((.title | startswith("Jackson")) and (.version | startswith("2.")));

# The notice names a licence, and below it the libraries that have it, as "  title:version".
def shaded_by_hazelcast:
  $shaded | split("Third-party license texts")[0] | capture("(?<licence>.+)(?<libraries>(\n  .+)+)"; "g")
  | .licence as $licence
  | .libraries | capture("  (?<title>.+):(?<version>.+)"; "g")
  | select(is_left_out | not)
  | maven_name as $name
  | {type: "library", "bom-ref": "hazelcast/\($name)", group: ($name | split("/")[0]), name: ($name | split("/")[1]), version,
     purl: "pkg:maven/\($name)@\(.version)", licenses: [{license: {name: $licence}}]};

def require_none($problem): if . == [] then empty else error("\(join(", ")): \($problem)") end;

# Maven's serial number would be the same for different trees.
del(.serialNumber)
| .metadata.component |= in_file("app/usher.jar")
| .metadata.properties += [{name: "usher:revision", value: $revision}]
| .components |= map(in_file(jar))
| (.components[] | select(.name == "hazelcast") | .components) = [shaded_by_hazelcast]
| (.components[] | select(.name == "nimbus-jose-jwt") | .components) =
    [{type: "library", "bom-ref": "nimbus/gson", group: "com.google.code.gson", name: "gson", version: $gson,
      purl: "pkg:maven/com.google.code.gson/gson@\($gson)", licenses: [{license: {id: "Apache-2.0"}}]}]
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
