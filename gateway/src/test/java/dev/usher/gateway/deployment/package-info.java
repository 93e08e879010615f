/// Tests of the files in `docker/kubernetes` that need no Kubernetes. They read the manifests, and load the
/// configuration files as the pods would.
@NullMarked
package dev.usher.gateway.deployment;

import org.jspecify.annotations.NullMarked;
