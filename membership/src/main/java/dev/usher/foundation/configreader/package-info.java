/// Reads YAML files and JSON request bodies into typed records, and reports all mistakes at once with their
/// positions. Used by the configuration packages of sidecar and gateway, and by the management API.
@NullMarked
package dev.usher.foundation.configreader;

import org.jspecify.annotations.NullMarked;
