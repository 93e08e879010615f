package dev.usher.gateway.data.count;

import dev.usher.gateway.core.exchange.RememberedRequest;
import dev.usher.gateway.core.exchange.UncheckedTokens;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.status.DeviceStatus;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One way in which a listener has served an address in the last day. *Immutable.*
///
/// @param token the token that admitted the sender; null if it needed none
/// @param unchecked the tokens that the sender offered without needing them; null if there were none
/// @param attributes the attributes from the sender's certificate and Device
/// @param request creates a stand-in for the sender's requests, for one run of the access stages
/// @param rate the sender's present rate, in which an Agent's requests count as messages
public record RememberedSender(
        IpAddress source,
        @Nullable Token token,
        @Nullable UncheckedTokens unchecked,
        Map<String, String> attributes,
        Supplier<RememberedRequest> request,
        DeviceStatus.Rate rate,
        long idleSeconds) {}
