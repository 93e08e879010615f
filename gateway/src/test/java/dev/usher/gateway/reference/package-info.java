/// Writes the generated pages of `docs/reference` from the public surface of this build. Sentences that the code does
/// not hold are in `src/test/resources/reference`, one file for each page.
@NullMarked
package dev.usher.gateway.reference;

import org.jspecify.annotations.NullMarked;
