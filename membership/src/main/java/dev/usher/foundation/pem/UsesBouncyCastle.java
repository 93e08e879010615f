package dev.usher.foundation.pem;

import org.bouncycastle.crypto.CipherParameters;

/// Keeps a class out of the AOT cache, which takes no subtype of a type from a signed jar, such as this empty one.
///
/// Java links all classes of the cache at each start. For a class that passes Bouncy Castle's types around, it would
/// check the signatures of those jars, and keep their manifests in the heap.
public interface UsesBouncyCastle extends CipherParameters {}
