/// The JDK's signatures, digests and TLS, with the algorithms that Usher uses. Every package may import it.
@NullMarked
package dev.usher.foundation.crypto;

import org.jspecify.annotations.NullMarked;
