/// What the gateway knows of each Director, which of them gets an exchange, and when a drain has ended.
@NullMarked
package dev.usher.gateway.data.director;

import org.jspecify.annotations.NullMarked;
