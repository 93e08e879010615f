/// Declarations of settings: each [Key] stands once, in the [Section] beside its record. Reading, writing,
/// differences, schemas and the reference pages come from it. Built on `foundation.configreader`.
@NullMarked
package dev.usher.foundation.setting;

import org.jspecify.annotations.NullMarked;
