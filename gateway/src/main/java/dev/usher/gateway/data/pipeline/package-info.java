/// Takes each exchange through its stages, from the admission of its connection to its line in the access log. It also
/// explains those decisions, and moves long-lived streams between Directors.
@NullMarked
package dev.usher.gateway.data.pipeline;

import org.jspecify.annotations.NullMarked;
