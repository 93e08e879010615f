package dev.usher.gateway.control.api;

import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.DeviceEditor;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.growth.GrowthEditor;
import dev.usher.gateway.control.lockout.LockoutPreview;
import dev.usher.gateway.control.rollout.RolloutRepository;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreCopyCache;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.control.token.TokenConnectionCounts;
import dev.usher.gateway.control.token.TokenRevocationAwaiter;
import dev.usher.gateway.control.token.TokenUseRecorder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Everything that API handlers need to read and change the store.
///
/// @param advertisedAddress where sidecars connect to this gateway, as in `gateway-1:8482`; empty without
/// control channel
public record StoreApiDependencies(
        Store store,
        StoreCopyCache copyCache,
        DirectorEditor directors,
        ClusterEditor clusters,
        DeviceEditor devices,
        RolloutRepository rollouts,
        GrowthEditor growth,
        AccessTokenLifecycle tokens,
        TokenRevocationAwaiter revocationAwaiter,
        TokenUseRecorder tokenUses,
        TokenConnectionCounts tokenConnections,
        Function<ProposedRows, CompletableFuture<LockoutPreview>> lockouts,
        String advertisedAddress) {}
