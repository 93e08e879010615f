/// Settings of the sidecar: one record for each section of its YAML file, with defaults and validation, and
/// the cluster settings that gateways send. Used by `membership.app`.
@NullMarked
package dev.usher.membership.config;

import org.jspecify.annotations.NullMarked;
