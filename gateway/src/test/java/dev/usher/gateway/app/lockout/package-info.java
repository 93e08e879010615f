/// Tests of the preview of whom a change would lock out, with whole gateways.
@NullMarked
package dev.usher.gateway.app.lockout;

import org.jspecify.annotations.NullMarked;
