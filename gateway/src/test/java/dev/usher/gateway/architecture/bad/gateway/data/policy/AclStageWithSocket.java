package dev.usher.gateway.architecture.bad.gateway.data.policy;

import dev.usher.gateway.architecture.bad.gateway.control.api.DatabaseApiHandler;
import io.netty.channel.Channel;

/// Imports the control plane and Netty into a package of pure functions.
record AclStageWithSocket(DatabaseApiHandler handler, Channel channel) {}
