/// The programs with which `gateway/bin/usher` makes the start-up caches. They are packed into `lib/usher-tools.jar`,
/// and no class of the product imports them.
@NullMarked
package dev.usher.gateway.app.tools;

import org.jspecify.annotations.NullMarked;
