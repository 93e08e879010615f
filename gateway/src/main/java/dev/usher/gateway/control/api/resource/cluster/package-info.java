/// Handlers and responses for clusters, their Directors and their access tokens.
@NullMarked
package dev.usher.gateway.control.api.resource.cluster;

import org.jspecify.annotations.NullMarked;
