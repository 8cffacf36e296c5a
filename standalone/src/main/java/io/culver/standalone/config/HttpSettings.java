package io.culver.standalone.config;

import io.culver.model.Network;
import io.culver.operations.api.OutsideAddresses;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;

/** The HTTP front end. */
@Singleton
public record HttpSettings(@Property(name = "culver.http.private-targets") String privateTargets) {
    /**
     * Where receivers of events and other servers may be.
     *
     * @throws ConfigurationException if a network is wrong
     */
    public OutsideAddresses outsideAddresses() {
        return new OutsideAddresses(networks("culver.http.private-targets", privateTargets));
    }

    private static List<Network> networks(String key, String text) {
        try {
            return Stream.of(text.split("[,\\s]+", -1))
                    .filter(it -> !it.isEmpty())
                    .map(Network::parse)
                    .toList();
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(key + ": " + wrong.getMessage(), wrong);
        }
    }
}
