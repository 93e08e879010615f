package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.RememberedRequest;
import dev.usher.gateway.core.exchange.UncheckedTokens;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.status.DeviceStatus;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One way in which a listener has served an address in the last day. *Immutable.*
///
/// @param token null if it needed none
/// @param unchecked null unless it has sent a token that it did not need
/// @param request makes what stands for its requests, for one run of the stages
/// @param rate has an Agent's requests as its messages
public record RememberedSender(
        IpAddress source,
        @Nullable Token token,
        @Nullable UncheckedTokens unchecked,
        Supplier<RememberedRequest> request,
        DeviceStatus.Rate rate,
        long idleSeconds) {}
