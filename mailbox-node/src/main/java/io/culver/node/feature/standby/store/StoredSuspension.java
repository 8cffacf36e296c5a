package io.culver.node.feature.standby.store;

import io.culver.accounts.store.Registry;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.frame.api.Suspension;
import io.culver.node.frame.api.Table;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The suspension after the forced promotion of a paused standby. Thread-safe.
 *
 * <p>An intruder can have forged any shipped row, with its dates. So it covers all secrets but
 * those that a local row exempts.
 */
public final class StoredSuspension implements Suspension {
    private static final String NAME = "suspension";

    /** The row of a suspension, and of each exemption from it. */
    public record Mark(String value) {}

    private final Table<Mark> rows;
    private final KnownSite site;
    private final RandomGenerator random;

    /** No suspension begins while a site serves, so it need not be read again. */
    private volatile Site servesWithout = Site.ALONE;

    StoredSuspension(Registry registry, KnownSite site, RandomGenerator random) {
        rows = new Table<>(registry, SiteSections.SUSPENSION.at(), Mark.class);
        this.site = site;
        this.random = random;
    }

    private Optional<Mark> mark() {
        Site now = site.known();
        if (now.equals(servesWithout)) {
            return Optional.empty();
        }
        Optional<Mark> found = rows.find(NAME);
        if (found.isEmpty() && now.serves()) {
            servesWithout = now;
        }
        return found;
    }

    public boolean isOn() {
        return mark().isPresent();
    }

    @Override
    public boolean covers(String secret) {
        Optional<Mark> mark = mark();
        return mark.isPresent() && !mark.equals(rows.findIfSound(Invitation.hash(secret)));
    }

    @Override
    public void exempt(String secret) {
        mark().ifPresent(it -> rows.put(Invitation.hash(secret), it));
    }

    /** To be called before the site serves. Earlier exemptions end. */
    public void begin() {
        rows.deleteIfDamaged(NAME);
        rows.put(NAME, newMark());
    }

    private Mark newMark() {
        return new Mark(Invitation.newPart(random));
    }

    /**
     * Lets a standby do as its primary does, so that a further promotion lifts nothing. An answer
     * that a pause has overtaken is ignored.
     */
    public void follow(boolean isOn) {
        UnaryOperator<Optional<Mark>> same =
                row -> isOn ? Optional.of(row.orElseGet(this::newMark)) : Optional.empty();
        rows.update(NAME, row -> site.current().role() == SiteRole.STANDBY ? same.apply(row) : row);
    }

    public void end() {
        rows.delete(NAME);
        rows.stream().forEach(it -> rows.delete(it.getKey()));
    }
}
