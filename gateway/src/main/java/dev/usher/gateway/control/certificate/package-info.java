/// Issues certificates to sidecars and gateways, and keeps certificate authorities, enrolments, the epoch
/// and the revisions of managed clusters in the store. control.channel calls it on worker threads, as it
/// blocks. The command line and the quickstart use its generator of certificates too.
@NullMarked
package dev.usher.gateway.control.certificate;

import org.jspecify.annotations.NullMarked;
