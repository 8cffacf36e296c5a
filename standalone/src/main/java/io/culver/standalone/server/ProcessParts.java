package io.culver.standalone.server;

import io.culver.model.privacy.PrivateNetworks;
import io.culver.proto.routing.Introduction;
import io.culver.proto.routing.Nodes;
import io.culver.proto.trust.ProcessRole;
import io.culver.runtime.probe.SlowCalls;
import io.culver.runtime.schedule.Scheduler;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** What all roles of one process share. */
final class ProcessParts {
    private final Settings settings;
    private final Closers closers = new Closers();
    private final SecureRandom random = new SecureRandom();
    private final Clock clock;
    private final SlowCalls slowCalls;
    private final PrivateNetworks networks;
    private final MeterRegistry meters;
    private final Tracing tracing;
    private final Management management;
    private final Map<String, InetSocketAddress> listening = new LinkedHashMap<>();
    private final String instance = new UUID(random.nextLong(), random.nextLong()).toString();
    private final Closers goodbyes = new Closers();

    ProcessParts(Settings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.slowCalls = new SlowCalls(clock);
        this.networks = PlainPeers.rule(settings, clock);
        this.meters = settings.context().getBean(MeterRegistry.class);
        this.tracing = Tracing.of(settings.tracing(), settings.server().role(), closers);
        this.management = new Management(settings);
        closers.add(new LogMetrics(meters));
        ShareMetrics.register(
                closers.add(new SpareCarriers(Scheduler.OF_THIS_PROCESS::progress)), meters);
    }

    Settings settings() {
        return settings;
    }

    /** Times the calls to the relay. */
    SlowCalls slowCalls() {
        return slowCalls;
    }

    PrivateNetworks networks() {
        return networks;
    }

    Role role() {
        return Role.parse(settings.server().role());
    }

    Path data() {
        return Path.of(settings.server().data());
    }

    /** Whatever a role starts is added here, and is stopped in the reverse order. */
    Closers closers() {
        return closers;
    }

    /** Is closed first, before any role begins to stop. */
    Closers goodbyes() {
        return goodbyes;
    }

    Introduction introduction() {
        return new Introduction(role().toString(), name(), instance);
    }

    /** That of the machine or pod. Java's own way to it asks DNS, which may hang. */
    static String name() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException _) {
            return System.getenv().getOrDefault("HOSTNAME", "");
        }
    }

    SecureRandom random() {
        return random;
    }

    Clock clock() {
        return clock;
    }

    MeterRegistry meters() {
        return meters;
    }

    Tracing tracing() {
        return tracing;
    }

    Management management() {
        return management;
    }

    /** Records where a service listens, for the line that is logged at the start. */
    void listens(String service, InetSocketAddress address) {
        listening.put(service, address);
    }

    Map<String, InetSocketAddress> listening() {
        return listening;
    }

    ServiceTrust trust(ProcessRole role) {
        return ServiceTrust.of(settings.services(), role, clock, meters, closers);
    }

    /**
     * Runs before the node accepts calls; other nodes of its role serve in the meantime. A process
     * with all roles is alone, and has a {@link BackgroundWarmUp} instead.
     */
    void warmUp() {
        if (settings.server().warmUp() && role() != Role.ALL) {
            WarmUp.run();
            if (!settings.encryption().masterKeys().isEmpty()) {
                WarmUp.warmCipher();
            }
        }
    }

    /** Whether it is certain that mail in temporary files needs no protection. Never blocks. */
    BooleanSupplier isStorePlain(Nodes mailbox) {
        boolean hasNoKeys = settings.encryption().masterKeys().isEmpty();
        return role() == Role.ALL ? () -> hasNoKeys : mailbox.ring()::isStorePlain;
    }

    /** Virtual threads that end with the process. */
    Executor threads() {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        closers.add(threads::shutdown);
        return threads;
    }
}
