package dev.usher.gateway.data.relay.datagram;

import io.netty.buffer.ByteBuf;

/// A listener's socket as its sessions use it. *Confined to one event loop.*
record ReplySocket(UdpSocket socket, int port, DatagramWriter writer) {

    /// @return whether the kernel took the reply
    boolean reply(SessionKey session, ByteBuf datagram) {
        return socket.isOpen() && writer.reply(socket, session, datagram);
    }
}
