/// Every decision about rolling updates, as pure functions: when a rollout starts, who coordinates it, and what its
/// next step is. `control.rollout` calls them within transactions of the store. Uses neither store nor clock; all
/// times are milliseconds by the database's clock, which the gateways share.
@NullMarked
package dev.usher.gateway.control.rollout.plan;

import org.jspecify.annotations.NullMarked;
