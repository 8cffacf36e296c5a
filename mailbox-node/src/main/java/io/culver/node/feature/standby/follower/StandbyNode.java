package io.culver.node.feature.standby.follower;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.store.Store;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.model.Secret;
import io.culver.model.time.Clocks;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.frame.api.TextForms;
import io.culver.runtime.schedule.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** What following needs of the node in which it runs. Thread-safe. */
public final class StandbyNode {
    private final SiteParts core;
    private final SiteRecords records;
    private final SiteConfig config;
    private final Pause pause;
    private final RunningTurns turns;
    private final AtomicLong copyAllowedAt = new AtomicLong(System.nanoTime());

    /** By the fingerprint of the site. */
    private final Map<String, Map.Entry<SiteNetwork.Link, Primary>> connected = new HashMap<>();

    private boolean isClosed;

    /** As the primary has last reported it to this node; 0 before that. */
    private volatile int primaryRelease;

    public StandbyNode(SiteParts core, SiteRecords records, SiteConfig config, Pause pause) {
        this.core = core;
        this.records = records;
        this.config = config;
        this.pause = pause;
        turns = new RunningTurns(core.node().clock());
    }

    RunningTurns turns() {
        return turns;
    }

    public SiteParts core() {
        return core;
    }

    public SiteRecords records() {
        return records;
    }

    public SiteConfig config() {
        return config;
    }

    public SiteStore here() {
        return records.here();
    }

    public SiteRows rows() {
        return here().rows();
    }

    public Store store() {
        return core.store();
    }

    public AccountOwners owners() {
        return records.owners();
    }

    public Instant now() {
        return core.node().clock().instant();
    }

    /** For time limits only. */
    Instant monotonicNow() {
        return Clocks.monotonic(core.node().clock()).instant();
    }

    public UUID newId() {
        return new UUID(core.node().random().nextLong(), core.node().random().nextLong());
    }

    /** Throws {@link CancellationException} when the node stops. */
    public void pause(Duration time) {
        Step.pause(() -> pause.forAbout(time));
    }

    /** Keeps all copies of this node within their rate. */
    void copied(long octets) {
        long now = System.nanoTime();
        long nanos = octets * TimeUnit.SECONDS.toNanos(1) / config.copiedPerSecond().octets();
        long ahead =
                copyAllowedAt.updateAndGet(it -> Math.max(it, now) + nanos)
                        - now
                        - TimeUnit.SECONDS.toNanos(1);
        if (ahead > 0) {
            pause(Duration.ofNanos(ahead));
        }
    }

    /**
     * The site that this one follows, or has followed. Fails with a {@link LinkFailure} if there is
     * none, or this store is a copy.
     */
    public Primary primary() {
        requireOriginal();
        return connect(
                rows().link().orElseThrow(() -> new LinkFailure("This site knows no other one")));
    }

    /** The same for a {@link FormerPrimary#site}, at the address that is stored now. */
    public Primary former(String site) {
        requireOriginal();
        return connect(
                here().formers()
                        .find(site)
                        .flatMap(FormerPrimary::link)
                        .orElseThrow(() ->
                                new LinkFailure("This site has no link to the former primary")));
    }

    void requireOriginal() {
        if (core.copy().since().isPresent()) {
            throw new LinkFailure("This store is a copy of a backup, and calls no other site");
        }
    }

    /** Of this site's port. */
    String fingerprint() {
        return rows().portKey(config.network()).fingerprint();
    }

    /** Only this site can compute the token, so the invitation cannot be used again elsewhere. */
    SiteNetwork.Link linkBy(Invitation invitation, String address) {
        String token =
                Invitation.hash(
                        TextForms.format(rows().portKey(config.network()).key())
                                + invitation.secret());
        return new SiteNetwork.Link(address, invitation.fingerprint(), Secret.of(token));
    }

    private synchronized Primary connect(SiteNetwork.Link link) {
        if (isClosed) {
            throw new CancellationException("The node is stopping");
        }
        Map.Entry<SiteNetwork.Link, Primary> open = connected.get(link.fingerprint());
        if (open != null && open.getKey().equals(link)) {
            return open.getValue();
        }
        Primary next = config.network().connect(link);
        connected.put(link.fingerprint(), Map.entry(link, next));
        if (open != null) {
            open.getValue().close();
        }
        return next;
    }

    /** Fails with a {@link LinkFailure} unless what this primary sends can be believed. */
    void requireFollowable(Primary.State state) {
        primaryRelease = state.release();
        if (state.release() > Release.latest().number()) {
            throw new LinkFailure("The primary runs a newer release: upgrade the standby");
        }
        if (state.release() < Release.OLDEST_NEIGHBOUR.number()) {
            throw LinkFailure.tooOld("The primary");
        }
        Optional<String> refusal = store().marks().release().refusalOf(state.mark());
        if (refusal.isPresent()) {
            throw new LinkFailure("The primary " + refusal.get());
        }
        if (state.term() < here().site().known().term() || state.role().isFenced()) {
            throw new LinkFailure("The other site was replaced by a forced promotion");
        }
        if (Duration.between(state.time(), now()).abs().compareTo(SiteLimits.CLOCKS) > 0) {
            throw new LinkFailure("The clocks of the sites differ by more than half an hour");
        }
    }

    public boolean hasUpgradedPrimary() {
        return primaryRelease >= Release.latest().number();
    }

    /** Learns the primary's release now, if it answers. */
    public void askPrimary() {
        try {
            primaryRelease = primary().steer(Primary.Action.STATE, "").release();
        } catch (LinkFailure | MailException _) {
            // Its last report stands.
        }
    }

    public synchronized void close() {
        isClosed = true;
        connected.values().forEach(it -> it.getValue().close());
    }
}
