package io.culver.standalone.config;

import io.culver.model.Network;
import io.culver.node.frame.api.OutsideAddresses;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The HTTP front end. */
@Singleton
public record HttpSettings(
        @Property(name = "culver.http.enabled") boolean enabled,
        @Property(name = "culver.http.address") String address,
        @Property(name = "culver.http.port") int port,
        @Property(name = "culver.http.certificate") String certificate,
        @Property(name = "culver.http.key") String key,
        @Property(name = "culver.http.trusted-proxies") String trustedProxies,
        @Property(name = "culver.http.calls-per-second") int callsPerSecond,
        @Property(name = "culver.http.private-targets") String privateTargets,
        @Property(name = "culver.http.shortest-retention") Duration shortestRetention,
        @Property(name = "culver.http.longest-retention") Duration longestRetention) {
    public List<Network> proxies() {
        return networks("culver.http.trusted-proxies", trustedProxies);
    }

    public int checkedCallsPerSecond() {
        return NumberRange.atLeast(1, "culver.http.calls-per-second", callsPerSecond);
    }

    /**
     * Where receivers of events and other servers may be.
     *
     * @throws ConfigurationException if a network is wrong
     */
    public OutsideAddresses outsideAddresses() {
        return new OutsideAddresses(networks("culver.http.private-targets", privateTargets));
    }

    static List<Network> networks(String key, String text) {
        return Stream.of(text.split("[,\\s]+", -1))
                .filter(it -> !it.isEmpty())
                .map(it -> ConfigurationException.check(key, () -> Network.parse(it)))
                .toList();
    }
}
