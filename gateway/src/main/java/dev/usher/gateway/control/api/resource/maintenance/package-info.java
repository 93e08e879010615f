/// Handlers and responses for what moves traffic between Directors: drains, rebalancing and rollouts.
@NullMarked
package dev.usher.gateway.control.api.resource.maintenance;

import org.jspecify.annotations.NullMarked;
