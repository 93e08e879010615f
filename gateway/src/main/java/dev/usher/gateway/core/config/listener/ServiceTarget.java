package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;

/// One service of one cluster.
public record ServiceTarget(ClusterName cluster, ServiceName service) {
    static final Key<ClusterName> CLUSTER = Keys.value("cluster", NameSyntax.EXPECTED, ClusterName::new)
            .doc("A cluster of this file or, with a store, one that is created by the console, the"
                    + " command line or the API. That one need not exist yet.");
    static final Key<ServiceName> SERVICE = Keys.value("service", NameSyntax.EXPECTED, ServiceName::new)
            .orElse(ServiceName.DEFAULT)
            .doc("A service that all Directors of the cluster have. A pool of `host:port` entries needs none,"
                    + " unless another target names one.");
    static final Section<ServiceTarget> KEYS = Section.of(ServiceTarget.class, CLUSTER.required(), SERVICE)
            .checkKeys(values -> values.source().rejectUnsupported("director"))
            .check((target, values) ->
                    ConfigUniquenessChecker.of(values).referTo(values.source(), target.cluster, target.service));

    @Override
    public String toString() {
        return cluster + "/" + service;
    }
}
