package dev.usher.gateway.data.relay.datagram;

/// Constants of Linux, which are the same on x86-64 and AArch64.
final class LinuxConstants {
    static final int AF_INET = 2;
    static final int AF_INET6 = 10;

    static final int SOL_IP = 0;
    static final int IP_PKTINFO = 8;
    static final int IP_TRANSPARENT = 19;

    static final int SOL_SOCKET = 1;
    static final int SO_RCVBUFFORCE = 33;
    static final int SO_ATTACH_REUSEPORT_CBPF = 51;
    static final int SO_MEMINFO = 55;

    static final int SOL_UDP = 17;
    static final int UDP_SEGMENT = 103;

    static final int SOL_IPV6 = 41;
    static final int IPV6_V6ONLY = 26;
    static final int IPV6_RECVPKTINFO = 49;
    static final int IPV6_PKTINFO = 50;
    static final int IPV6_TRANSPARENT = 75;

    static final int EIO = 5;
    static final int EAGAIN = 11;
    static final int ENETUNREACH = 101;
    static final int ECONNREFUSED = 111;
    static final int EHOSTUNREACH = 113;

    private LinuxConstants() {}
}
