/// Checks an exchange by route, allow-list and token, without input or output. Only `data.admit` calls these stages,
/// and knows their order.
@NullMarked
package dev.usher.gateway.data.stage;

import org.jspecify.annotations.NullMarked;
