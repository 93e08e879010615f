package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.cluster.TraceSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.exportsplit.BodyEncoding;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.ExportSplit;
import dev.usher.gateway.data.relay.exportsplit.MemoryAllowance;
import dev.usher.gateway.data.relay.exportsplit.PartRouter;
import dev.usher.gateway.data.relay.exportsplit.ResourceHash;
import dev.usher.gateway.data.relay.exportsplit.ResourceTenants;
import dev.usher.gateway.data.relay.exportsplit.ResourceVisitor;
import dev.usher.gateway.data.relay.exportsplit.SplitLimits;
import dev.usher.gateway.data.relay.exportsplit.SplitLimits.Rewrite;
import dev.usher.gateway.data.relay.http.exchange.HttpExchange;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Prepares the splits of one export: by tenant, among Directors, and into smaller pieces. *Confined to one event
/// loop.*
///
/// A relay's export is first split by tenant. Without routing, that gives the parts. With routing, it gives an
/// uncompressed export for each tenant, which is then split as if that tenant had sent it.
final class ExportSplitter {
    final ExportRouting routing;

    /// The token whose resources name their tenants; null if the export is not split by tenant.
    final @Nullable Token relay;

    private final HttpExchange exchange;
    private final ExportHeaders headers;
    private final MemoryAllowance memory;
    private boolean sentCompressed;

    /// Content that is being divided.
    ///
    /// @param encoding the encoding of the parts
    /// @param tenants the tenants that the parts belong to; null unless it is a split by tenant
    /// @param erred the request whose answer, an internal error, has caused this split; null if it has another
    ///     cause
    record Split(
            PartContent content,
            PartDirectors.Ranking ranking,
            ExportSplit work,
            BodyEncoding encoding,
            @Nullable ResourceTenants tenants,
            @Nullable PartRequest erred) {}

    /// A ranking that keeps all content at `owner`, which may be null.
    private record SameDirector(@Nullable DirectorRuntimeState owner) implements PartDirectors.Ranking {
        @Override
        public int directorOf(long keyHigh, long keyLow) {
            return 0;
        }

        @Override
        public @Nullable DirectorRuntimeState director(int index) {
            return owner;
        }

        @Override
        public List<DirectorRuntimeState> directors() {
            return owner == null ? List.of() : List.of(owner);
        }

        @Override
        public List<String> resourceAttributes() {
            return List.of();
        }
    }

    ExportSplitter(HttpExchange exchange, ExportHeaders headers, MemoryAllowance memory) {
        var sender = exchange.authenticated();
        this.exchange = exchange;
        this.headers = headers;
        this.memory = memory;
        this.routing = ExportRouting.of(sender.routed().cluster().balancing(), headers.signal());
        this.relay = sender.isOfRelay() ? sender.token() : null;
    }

    /// Whether the items of the export are its resources, and not its spans.
    boolean byResource() {
        return routing != ExportRouting.BY_TRACE;
    }

    /// Notes whether the sender's `body` is compressed. A gRPC message need not be, whatever the head says.
    void onBody(ByteBuf body) {
        sentCompressed = headers.encoding() != BodyEncoding.IDENTITY
                && (headers.format() != ExportFormat.GRPC || (body.isReadable() && body.getByte(0) != 0));
    }

    /// Returns the tenant of the relay's own token, or null if it has none or there is no relay.
    @Nullable
    String ownTenant() {
        return relay == null ? null : relay.attributes().get(Token.TENANT);
    }

    /// Returns the sender and the present route of the export as if a token of the tenant of `content` had sent it.
    AuthenticatedExchange senderOf(PartContent content) {
        var sender = exchange.authenticated();
        if (relay == null) {
            return sender;
        }
        return new AuthenticatedExchange(sender.routed(), relay.withTenant(Objects.requireNonNull(content.tenant())));
    }

    /// Prepares the next split of `content`: by tenant if it still needs one, and otherwise among the Directors of
    /// `ranking`.
    Split divide(PartContent content, PartDirectors.Ranking ranking, @Nullable PartRequest erred) {
        if (relay != null && content.tenant() == null) {
            return byTenant(content, ranking, relay.tenantSelection());
        }
        boolean lacksCompression = gzips() && !content.isSendersBody() && content.encoding() != BodyEncoding.GZIP;
        var limits = limits(lacksCompression ? Rewrite.ALWAYS : Rewrite.IF_DIVIDED_OR_LARGE);
        return new Split(
                content, ranking, work(content, hash(ranking), limits, ranking), encoding(limits), null, erred);
    }

    /// Prepares the split of a part that was too large into pieces for the same Director.
    Split halve(PartRequest request) {
        var ranking = new SameDirector(request.owner);
        var limits = limits(Rewrite.IN_HALVES);
        var content = request.content.halved();
        return new Split(content, ranking, work(content, hash(ranking), limits, ranking), encoding(limits), null, null);
    }

    private Split byTenant(PartContent content, PartDirectors.Ranking ranking, TenantSelection selection) {
        var attribute = Objects.requireNonNull(selection.tenantFrom());
        var tenants = new ResourceTenants(headers.signal(), attribute, selection::allows, ownTenant());
        var limits = routing == ExportRouting.NONE
                ? limits(Rewrite.IF_DIVIDED)
                : new SplitLimits(settings().exportBytesMax(), SplitLimits.BYTES_MAX, false, Rewrite.IF_DIVIDED);
        return new Split(content, ranking, work(content, tenants, limits, tenants), encoding(limits), tenants, null);
    }

    private @Nullable ResourceVisitor hash(PartDirectors.Ranking ranking) {
        return byResource() ? new ResourceHash(headers.signal(), ranking.resourceAttributes()) : null;
    }

    private ExportSplit work(
            PartContent content, @Nullable ResourceVisitor resources, SplitLimits limits, PartRouter router) {
        return new ExportSplit(
                resources,
                headers.format(),
                content.encoding(),
                content.body().retain(),
                limits,
                router,
                exchange.client().allocator(),
                memory);
    }

    private SplitLimits limits(Rewrite rewrite) {
        return new SplitLimits(settings().exportBytesMax(), settings().partBytesMax(), gzips(), rewrite);
    }

    private static BodyEncoding encoding(SplitLimits limits) {
        return limits.gzipParts() ? BodyEncoding.GZIP : BodyEncoding.IDENTITY;
    }

    private boolean gzips() {
        return settings().gzipsParts(sentCompressed);
    }

    private TraceSettings settings() {
        var routed = exchange.authenticated().routed();
        return routed.cluster().traces(routed.service());
    }
}
