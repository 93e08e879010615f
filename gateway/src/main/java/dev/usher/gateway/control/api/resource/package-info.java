/// How handlers read the inventory and change the store. The subpackages have the handlers and response records
/// of the resources, and import neither each other nor the server.
@NullMarked
package dev.usher.gateway.control.api.resource;

import org.jspecify.annotations.NullMarked;
