/// The vocabulary of the management API: an operation, its request and response, problems, filters and pages.
/// Used by the server and by the resources; imports neither.
@NullMarked
package dev.usher.gateway.control.api.operation;

import org.jspecify.annotations.NullMarked;
