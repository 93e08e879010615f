/// The one reader and writer of certificates, private keys and revocation lists. Every package may import it.
@NullMarked
package dev.usher.foundation.pem;

import org.jspecify.annotations.NullMarked;
