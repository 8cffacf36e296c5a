package io.culver.standalone.config;

import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The port for a standby, and how a standby follows. */
@Singleton
public record SiteSettings(
        @Property(name = "culver.site.port") String port,
        @Property(name = "culver.site.address") String address,
        @Property(name = "culver.site.pause") Duration pause,
        @Property(name = "culver.site.history") Duration history,
        @Property(name = "culver.site.mebibytes-per-second") int mebibytesPerSecond) {
    SiteSettings checked() {
        require(port.matches("[0-9]{0,5}"), "port is " + port + ": give a number, or nothing");
        require(!pause.isNegative() && pause.toSeconds() <= 20, "pause must be between 0s and 20s");
        require(
                history.toDays() >= 3 && history.toDays() <= 3650,
                "history must be between 3d and 3650d");
        require(mebibytesPerSecond > 0, "mebibytes-per-second must be at least 1");
        return this;
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new ConfigurationException("culver.site." + rule);
        }
    }
}
