/// Issuers of JWTs: fetches their keys, and checks the signatures of Agents' tokens for the data plane. Single sign-on
/// uses its HTTP client, discovery and keys too. May import `core`.
@NullMarked
package dev.usher.gateway.control.issuer;

import org.jspecify.annotations.NullMarked;
