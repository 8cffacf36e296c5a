package io.culver.standalone.server;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import java.util.Set;
import java.util.stream.DoubleStream;

/** Adds to metrics their HELP texts, and buckets to some durations. */
@Singleton
final class MetricDetails implements MeterFilter {
    /** Durations that users feel. */
    private static final Set<String> BUCKETED =
            Set.of(
                    "imap_command_seconds",
                    "pop3_command_seconds",
                    "lmtp_delivery_seconds",
                    "culver_owner_commit_seconds");

    private static final double[] BUCKETS =
            DoubleStream.of(0.005, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10, 30)
                    .map(seconds -> seconds * Duration.ofSeconds(1).toNanos())
                    .toArray();

    private final Properties texts = new Properties();

    MetricDetails() {
        try (InputStream in = MetricDetails.class.getResourceAsStream("/metrics.properties")) {
            texts.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String text = texts.getProperty(id.getName());
        return text == null
                ? id
                : new Meter.Id(
                        id.getName(),
                        Tags.of(id.getTagsAsIterable()),
                        id.getBaseUnit(),
                        text,
                        id.getType());
    }

    @Override
    public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
        return BUCKETED.contains(id.getName())
                ? DistributionStatisticConfig.builder()
                        .serviceLevelObjectives(BUCKETS)
                        .build()
                        .merge(config)
                : config;
    }
}
