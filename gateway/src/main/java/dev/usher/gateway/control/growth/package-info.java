/// Grows stored clusters by two Directors: operators' commands, and the steps that any gateway takes from there.
///
/// The API and `app` call it. It imports the store, the rules of clusters, and rollouts, which exclude a growth.
@NullMarked
package dev.usher.gateway.control.growth;

import org.jspecify.annotations.NullMarked;
