package io.culver.standalone.server;

import io.culver.model.SickNeighbour.Kind;
import io.culver.model.privacy.Peer;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.runtime.Waits;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.micrometer.core.instrument.Gauge;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the peers that a configuration names without verified TLS. A relay may be idle for days, so
 * the alert and {@code cluster finalize-upgrade} cannot wait for its first connection.
 */
final class PlainPeers {
    private static final Duration BETWEEN_LOOKUPS = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(PlainPeers.class);

    private PlainPeers() {}

    /**
     * @param host for an MTA, the one on which Culver listens
     */
    private record Named(Peer peer, String host) {
        /** Its address, if the rule would refuse it. */
        Optional<String> outside(PrivateNetworks networks) throws UnknownHostException {
            List<InetAddress> all = List.of(InetAddress.getAllByName(host));
            return switch (peer) {
                case CASSANDRA -> first(all.stream().filter(it -> !networks.contains(it)).toList());
                case RELAY, RSPAMD ->
                        first(all).filter(_ -> all.stream().noneMatch(networks::contains));
                case MTA ->
                        Optional.of("at culver.auth.address " + host)
                                .filter(_ -> !networks.hasClientsOf(all.getFirst()));
            };
        }

        private static Optional<String> first(List<InetAddress> addresses) {
            return addresses.stream().findFirst().map(InetAddress::getHostAddress);
        }
    }

    /** The rule of {@code culver.private-networks}, which does not know the upgrade's stage yet. */
    static PrivateNetworks rule(Settings settings, Clock clock) {
        return new PrivateNetworks(
                ImapConfigs.networks(PrivateNetworks.SETTING, settings.server().privateNetworks()),
                settings.server().role() + " " + ProcessParts.name(),
                clock,
                PlainPeers::log);
    }

    private static void log(Kind kind, String advice) {
        if (kind == Kind.REFUSED) {
            log.atWarn()
                    .addKeyValue("reason", advice)
                    .log("Connection outside the private networks is refused");
        } else {
            log.atError()
                    .addKeyValue("reason", advice)
                    .log("Mail or passwords are exposed outside the private networks");
        }
    }

    /** The advice for each peer that the rule would refuse. Unknown names are left out. */
    static List<String> check(Settings settings) {
        PrivateNetworks networks = rule(settings, Clock.systemUTC());
        List<Named> all = new ArrayList<>(named(settings));
        if (isMailboxNode(settings)
                && settings.server().store().equals("cassandra")
                && settings.cassandra().authority().isEmpty()) {
            Stores.contactPoints(settings.cassandra()).stream()
                    .map(InetSocketAddress::getHostString)
                    .forEach(it -> all.add(new Named(Peer.CASSANDRA, it)));
        }
        List<String> advice = new ArrayList<>();
        for (Named it : all) {
            try {
                it.outside(networks).map(it.peer::advice).ifPresent(advice::add);
            } catch (UnknownHostException _) {
                // It is judged when it resolves.
            }
        }
        return advice;
    }

    /** Publishes the findings of the process, and adds the peers of its configuration to them. */
    static void watch(ProcessParts process) {
        PrivateNetworks networks = process.networks();
        for (Kind kind : List.of(Kind.UNPROTECTED, Kind.REFUSED)) {
            Gauge.builder("culver_outside_peers", () -> count(networks, kind))
                    .tag("state", kind.name().toLowerCase(Locale.ROOT))
                    .register(process.meters());
        }
        for (Named it : named(process.settings())) {
            // DNS may hang, and must not delay the start.
            Thread lookup = Thread.startVirtualThread(() -> foresee(it, networks));
            process.closers().add(lookup::interrupt);
        }
    }

    private static long count(PrivateNetworks networks, Kind kind) {
        return networks.findings().stream().filter(it -> it.kind() == kind).count();
    }

    private static void foresee(Named named, PrivateNetworks networks) {
        if (!Waits.until(networks::awaitStage)) {
            return;
        }
        while (!networks.isFinalized() && !Thread.interrupted()) {
            try {
                named.outside(networks).ifPresent(it -> networks.foresee(named.peer, it));
                return;
            } catch (UnknownHostException _) {
                LockSupport.parkNanos(BETWEEN_LOOKUPS.toNanos());
            }
        }
    }

    /** Without Cassandra, whose nodes are all called at the start. */
    private static List<Named> named(Settings settings) {
        Role role = Role.parse(settings.server().role());
        boolean servesMta = role == Role.ALL || role == Role.LMTP;
        List<Named> named = new ArrayList<>();
        String relay = settings.lmtp().relay();
        if ((servesMta || isMailboxNode(settings))
                && !relay.isEmpty()
                && settings.lmtp().relayAuthority().isEmpty()) {
            named.add(
                    new Named(
                            Peer.RELAY,
                            Addresses.parseHost("culver.lmtp.relay", relay).getHostString()));
        }
        if (isMailboxNode(settings) && !settings.spam().rspamd().isEmpty()) {
            URI rspamd = SpamFilters.address(settings.spam().rspamd());
            if (rspamd.getScheme().equals("http")) {
                named.add(new Named(Peer.RSPAMD, rspamd.getHost()));
            }
        }
        if (servesMta && settings.auth().enabled()) {
            named.add(new Named(Peer.MTA, settings.auth().address()));
        }
        return named;
    }

    private static boolean isMailboxNode(Settings settings) {
        Role role = Role.parse(settings.server().role());
        return role == Role.ALL || role == Role.MAILBOX;
    }
}
