package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ParsedJsonBody;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.model.ServiceName;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Balancing, health check, retry, service and update settings of a cluster. The store holds them as JSON with
/// the keys of the configuration file. A request replaces each section that it has as a whole.
///
/// @param update null for no rolling updates
/// @param discover null if the Directors are listed
public record ClusterPolicies(
        BalancingSettings balancing,
        HealthSettings health,
        RetrySettings retry,
        Map<ServiceName, ServiceSettings> services,
        @Nullable RollingUpdateSettings update,
        @Nullable DiscoverSettings discover) {

    public static final Section<ClusterPolicies> KEYS = Section.of(
            ClusterPolicies.class,
            policy("balancing", BalancingSettings.KEYS)
                    .doc("How a Director is chosen; [docs/traffic/balancing.md](../traffic/balancing.md) explains it."),
            policy("health", HealthSettings.KEYS)
                    .doc("The gateway's health checks. After a failed check the next one follows at once. If"
                            + " `services` below has tls for the checked service, the checks use it too; a tcp check"
                            + " then includes the TLS handshake."),
            policy("retry", RetrySettings.KEYS).doc("How many requests may be retried at another Director."),
            ClusterKeys.services(Keys.section("", ServiceSettings.KEYS))
                    .orElse(Map.of())
                    .removable()
                    .doc("How gateways speak to the services of the Directors; for services that are not listed,"
                            + " the defaults apply."),
            Keys.optionalSection("update", RollingUpdateSettings.KEYS)
                    .removable()
                    .doc("Rolling updates, one Director at a time. They need `store` and `control`."),
            Keys.optionalSection("discover", DiscoverSettings.KEYS)
                    .removable()
                    .doc("For a pool, in place of `directors`: finds them in DNS."
                            + " [docs/traffic/discovery.md](../traffic/discovery.md) explains it."));

    public static final ClusterPolicies DEFAULTS = KEYS.defaults();

    public ClusterPolicies {
        services = Map.copyOf(services);
    }

    private static <R> Key<R> policy(String name, Section<R> keys) {
        return Keys.section(name, keys).orElse(keys.defaults()).removable();
    }

    /// Parses the stored JSON object; a value with a mistake gets its default.
    public static ParsedJsonBody<ClusterPolicies> parseWithMistakes(String json) {
        return ConfigReader.parseStoredJson(json, KEYS::read);
    }

    ClusterPolicies withService(ServiceName name, ServiceSettings value) {
        var next = new HashMap<>(services);
        next.put(name, value);
        return new ClusterPolicies(balancing, health, retry, next, update, discover);
    }

    ClusterPolicies withHealth(HealthSettings value) {
        return new ClusterPolicies(balancing, value, retry, services, update, discover);
    }

    /// Returns a copy in which each secret of the services' headers is replaced by the result of `change`.
    ///
    /// @param change gets the key path of the secret, and the secret
    public ClusterPolicies withSecrets(BiFunction<String, HeaderSource.Secret, HeaderSource> change) {
        var next = new HashMap<>(services);
        next.replaceAll((name, service) -> service.withHeaders(service.headers()
                .withSecrets((header, secret) -> change.apply("services." + name + ".headers.set." + header, secret))));
        return new ClusterPolicies(balancing, health, retry, next, update, discover);
    }

    /// Returns the kind of health check that sidecars run. It is the gateway's kind, or `TCP` if that is
    /// `NONE`, which sidecars lack, or if the check needs headers, which sidecars do not get.
    public HealthSettings.CheckKind sidecarCheck() {
        var service = checkedService();
        return service.headers().healthChecks() || health.check() == HealthSettings.CheckKind.NONE
                ? HealthSettings.CheckKind.TCP
                : health.check();
    }

    /// Whether the sidecars' health checks use TLS, which they do if the checked service has TLS. It is false
    /// if the check has a port of its own, or if [#sidecarCheck] is `TCP`, which only connects.
    public boolean healthCheckUsesTls() {
        var service = checkedService();
        return sidecarCheck() != HealthSettings.CheckKind.TCP && service.tls() != null;
    }

    private ServiceSettings checkedService() {
        return health.port() == null
                ? services.getOrDefault(health.service(), ServiceSettings.DEFAULT)
                : ServiceSettings.DEFAULT;
    }
}
