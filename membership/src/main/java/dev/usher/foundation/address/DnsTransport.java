package dev.usher.foundation.address;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.DnsNameResolverChannelStrategy;
import io.netty.resolver.dns.DnsNameResolverTimeoutException;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends single DNS queries by UDP, each from a new port, and again by TCP if the reply is truncated or missing.
/// *Thread-safe: it works on an event loop of its own, which starts with the process's first query.*
final class DnsTransport {

    private static final int TIMEOUT_MILLIS = 3_000;
    private static @Nullable DnsTransport shared;

    private final DnsNameResolver resolver;

    /// @param ttlSeconds the least of all records, aliases included
    /// @param error null if the server has answered, also that there is no such name
    record Reply(
            InetSocketAddress server,
            List<InetAddress> addresses,
            long ttlSeconds,
            @Nullable String error,
            List<ServiceRecord> services,
            boolean truncated) {
        static Reply failed(InetSocketAddress server, String error) {
            return new Reply(server, List.of(), 0, error, List.of(), false);
        }
    }

    /// An SRV record.
    record ServiceRecord(int priority, int weight, int port, String target) {}

    private DnsTransport() {
        var loop = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("dns", true), NioIoHandler.newFactory());
        resolver = new DnsNameResolverBuilder(loop.next())
                .datagramChannelFactory(NioDatagramChannel::new)
                .datagramChannelStrategy(DnsNameResolverChannelStrategy.ChannelPerResolution)
                .socketChannelFactory(DnsTransport::newTcpChannel, true)
                .queryTimeoutMillis(TIMEOUT_MILLIS)
                // Without EDNS, as in the C library: some old servers reject it.
                .optResourceEnabled(false)
                .build();
    }

    private static NioSocketChannel newTcpChannel() {
        var channel = new NioSocketChannel();
        channel.config().setConnectTimeoutMillis(TIMEOUT_MILLIS);
        return channel;
    }

    static synchronized DnsTransport shared() {
        if (shared == null) {
            shared = new DnsTransport();
        }
        return shared;
    }

    /// @param onReply is not called if the server is silent
    /// @return the query, to be cancelled
    Future<?> send(InetSocketAddress server, String fullName, DnsRecordType type, Consumer<Reply> onReply) {
        var query = resolver.query(server, new DefaultDnsQuestion(fullName, type));
        return query.addListener(_ -> {
            if (query.isSuccess()) {
                try {
                    onReply.accept(read(server, query.getNow().content(), type));
                } catch (CorruptedFrameException | IndexOutOfBoundsException _) {
                    onReply.accept(Reply.failed(server, "a malformed reply"));
                } finally {
                    query.getNow().release();
                }
            } else if (!query.isCancelled() && !(query.cause() instanceof DnsNameResolverTimeoutException)) {
                onReply.accept(Reply.failed(server, describe(query.cause())));
            }
        });
    }

    private static String describe(Throwable failure) {
        var cause = failure.getCause();
        return cause == null ? String.valueOf(failure.getMessage()) : describe(cause);
    }

    private static Reply read(InetSocketAddress server, DnsResponse response, DnsRecordType type)
            throws UnknownHostException {
        if (!response.code().equals(DnsResponseCode.NOERROR) && !response.code().equals(DnsResponseCode.NXDOMAIN)) {
            return Reply.failed(server, response.code().toString());
        }
        var addresses = new ArrayList<InetAddress>();
        var services = new ArrayList<ServiceRecord>();
        int addressBytes = type.equals(DnsRecordType.A) ? 4 : 16;
        long ttlSeconds = Integer.MAX_VALUE;
        for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
            DnsRecord answer = response.recordAt(DnsSection.ANSWER, i);
            ttlSeconds = Math.min(ttlSeconds, answer.timeToLive());
            if (!answer.type().equals(type) || !(answer instanceof DnsRawRecord raw)) {
                continue;
            }
            if (type.equals(DnsRecordType.SRV)) {
                var data = raw.content().duplicate();
                services.add(new ServiceRecord(
                        data.readUnsignedShort(),
                        data.readUnsignedShort(),
                        data.readUnsignedShort(),
                        DefaultDnsRecordDecoder.decodeName(data).toLowerCase(Locale.ROOT)));
            } else if (raw.content().readableBytes() == addressBytes) {
                addresses.add(InetAddress.getByAddress(ByteBufUtil.getBytes(raw.content())));
            }
        }
        return new Reply(server, addresses, ttlSeconds, null, services, response.isTruncated());
    }
}
