/// Decides whether each cluster and Director needs an operator. `InventoryConditions` collects the facts;
/// `DirectorConditionRules` and `ClusterConditionRules` turn them into a `Condition` without I/O or a clock. The
/// management API and its event stream show the result; routing never depends on it.
@NullMarked
package dev.usher.gateway.control.condition;

import org.jspecify.annotations.NullMarked;
