/// Handlers and responses for Devices and the accounts of what they sent.
@NullMarked
package dev.usher.gateway.control.api.resource.device;

import org.jspecify.annotations.NullMarked;
