package io.culver.model.privacy;

import io.culver.model.Network;
import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import io.culver.model.time.Clocks;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The one rule for connections without verified TLS: the other end must have an address that the
 * operator has called private. Until the upgrade of the store is finalized, other addresses are
 * tolerated, and reported. Thread-safe. ADR 0131
 */
public final class PrivateNetworks {
    public static final String SETTING = "culver.private-networks";

    /** Findings that are kept. Strangers can connect from any number of addresses. */
    static final int FINDINGS = 20;

    /** For how long a refusal is reported. A peer that is in use tries again sooner. */
    static final Duration REFUSAL_REMEMBERED = Duration.ofMinutes(10);

    /** A front end learns the stage from its first probes, which take two seconds. */
    private static final Duration STAGE_WAIT = Duration.ofSeconds(5);

    private static final List<Network> LOOPBACK =
            List.of(Network.parse("127.0.0.0/8"), Network.parse("::1"));

    private final List<Network> networks;
    private final String process;
    private final InstantSource clock;
    private final BiConsumer<Kind, String> log;
    private final CountDownLatch stageKnown = new CountDownLatch(1);

    /** With the time of the last connection. */
    private final Map<SickNeighbour, Instant> findings = new HashMap<>();

    private volatile boolean isFinalized;
    private volatile Runnable onFinalized = () -> {};

    /**
     * Admits only these networks until it {@linkplain #learn learns} the stage of the upgrade.
     *
     * @param process names this process in findings
     * @param log gets the kind and the advice of each new finding
     */
    public PrivateNetworks(
            List<Network> networks,
            String process,
            InstantSource clock,
            BiConsumer<Kind, String> log) {
        this.networks = List.copyOf(networks);
        this.process = process;
        this.clock = Clocks.monotonic(clock);
        this.log = log;
    }

    /** Admits this machine, and never anything else. */
    public static PrivateNetworks loopback() {
        return only(LOOPBACK);
    }

    /** Admits these networks, and never anything else. */
    public static PrivateNetworks only(List<Network> networks) {
        var rule = new PrivateNetworks(networks, "", InstantSource.system(), (_, _) -> {});
        rule.learn(true);
        return rule;
    }

    /** Notes whether the store's upgrade is finalized. Once it is, later reports do not count. */
    public void learn(boolean isStoreFinalized) {
        if (isStoreFinalized && !isFinalized) {
            isFinalized = true;
            onFinalized.run();
        }
        stageKnown.countDown();
    }

    /** Sets what runs when it learns that the upgrade is finalized. */
    public void onFinalized(Runnable step) {
        onFinalized = step;
    }

    public boolean knowsStage() {
        return stageKnown.getCount() == 0;
    }

    public boolean isFinalized() {
        return isFinalized;
    }

    /** Waits until the stage is known, however long that takes. */
    public void awaitStage() throws InterruptedException {
        stageKnown.await();
    }

    public boolean contains(InetAddress address) {
        return networks.stream().anyMatch(it -> it.contains(address));
    }

    /**
     * Whether the operator has listed any client that a port at this address is meant for. One that
     * listens beyond loopback is meant for other machines.
     */
    public boolean hasClientsOf(InetAddress listening) {
        return contains(listening)
                || networks.stream()
                        .anyMatch(it -> it.isLoopback() == listening.isLoopbackAddress());
    }

    /** Fails unless a connection to or from this address may go on. Never blocks. */
    public void requireNow(Peer peer, InetAddress address) throws NotPrivateException {
        if (contains(address)) {
            return;
        }
        if (knowsStage()) {
            boolean isRefused = isFinalized;
            note(isRefused ? Kind.REFUSED : Kind.UNPROTECTED, peer, address.getHostAddress());
            if (!isRefused) {
                return;
            }
        }
        throw new NotPrivateException(peer.advice(address.getHostAddress()));
    }

    /** As {@link #requireNow}, but waits a few seconds for the stage if the outcome needs it. */
    public void require(Peer peer, InetAddress address) throws NotPrivateException {
        try {
            var _ = contains(address) || stageKnown.await(STAGE_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        requireNow(peer, address);
    }

    /**
     * The addresses of a host that may be called: the private ones, if it has any. The caller must
     * connect to these, as a second lookup could return others.
     */
    public List<InetAddress> resolve(Peer peer, String host) throws IOException {
        List<InetAddress> all = List.of(InetAddress.getAllByName(host));
        List<InetAddress> inside = all.stream().filter(this::contains).toList();
        if (!inside.isEmpty()) {
            return inside;
        }
        require(peer, all.getFirst());
        return all;
    }

    /** Reports a peer that the configuration names, before any connection is made. */
    public void foresee(Peer peer, String address) {
        note(Kind.UNPROTECTED, peer, address);
    }

    private synchronized void note(Kind kind, Peer peer, String address) {
        var finding = new SickNeighbour(kind, "%s %s (%s)".formatted(peer, address, process));
        forgetOldRefusals();
        boolean isNew = !findings.containsKey(finding);
        if (isNew && findings.size() >= FINDINGS) {
            return;
        }
        findings.put(finding, clock.instant());
        if (isNew) {
            log.accept(kind, peer.advice(address));
        }
    }

    /**
     * The peers that were refused lately, and all that were tolerated. Those stay, as their
     * connections may, and as only a restart changes the setting.
     */
    public synchronized List<SickNeighbour> findings() {
        forgetOldRefusals();
        return findings.keySet().stream().sorted().toList();
    }

    private void forgetOldRefusals() {
        Instant oldest = clock.instant().minus(REFUSAL_REMEMBERED);
        findings.entrySet()
                .removeIf(
                        it -> it.getKey().kind() == Kind.REFUSED && it.getValue().isBefore(oldest));
    }
}
