/// Tests of JWTs and their issuers.
@NullMarked
package dev.usher.gateway.control.issuer;

import org.jspecify.annotations.NullMarked;
