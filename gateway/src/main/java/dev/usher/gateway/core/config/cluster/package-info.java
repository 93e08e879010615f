/// The settings of clusters, with their Directors, policies and tokens. Each record declares its keys; the file, the
/// API, the store, the activity log and the command line all work from these. Of `core.config` it imports `shared`.
@NullMarked
package dev.usher.gateway.core.config.cluster;

import org.jspecify.annotations.NullMarked;
