package io.culver.node.feature.standby.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.owner.Pause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TextForms;
import io.culver.runtime.schedule.Step;
import io.culver.storage.StoreMarks;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link Site} as this node has read it. Thread-safe. */
public final class KnownSite {
    private static final Logger log = LoggerFactory.getLogger(KnownSite.class);
    private static final String NAME = "role";

    private record Read(
            Site site, long millis, long nanos, boolean isDoubtful, Optional<Long> notice) {}

    private final Table<Site> table;
    private final RoleNotices notices;
    private final StoreMarks marks;
    private final Clock clock;
    private final boolean isOnlyNode;
    private final List<Consumer<Site>> listeners = new CopyOnWriteArrayList<>();
    private volatile Read last = new Read(Site.ALONE, 0, 0, true, Optional.empty());

    /** What the {@link RoleNotices} have last confirmed. */
    private volatile Optional<Read> kept = Optional.empty();

    KnownSite(
            Table<Site> table,
            RoleNotices notices,
            StoreMarks marks,
            Clock clock,
            boolean isOnlyNode) {
        this.table = table;
        this.notices = notices;
        this.marks = marks;
        this.clock = clock;
        this.isOnlyNode = isOnlyNode;
    }

    /** Adds a listener for changes of the role. */
    public void onNewRole(Consumer<Site> listener) {
        listeners.add(listener);
    }

    /** Reads nothing. */
    public Site known() {
        return last.site;
    }

    /** As it was at most {@link SiteLimits#ROLE_KEPT} ago. */
    public Site recent() {
        Read it = last;
        return isRecent(it) || isConfirmed(it) ? it.site : readOrKeep(it);
    }

    /** Each commit needs the role, so its one row must not stop them all. */
    private Site readOrKeep(Read before) {
        try {
            return read();
        } catch (MailException failure) {
            var confirmed =
                    new Read(before.site, clock.millis(), System.nanoTime(), false, before.notice);
            if (!failure.isTemporary() || before.notice.filter(notices::isLast).isEmpty()) {
                throw failure;
            }
            kept = Optional.of(confirmed);
            return confirmed.site;
        }
    }

    private boolean isConfirmed(Read read) {
        return !read.isDoubtful
                && kept.filter(it -> it.site.equals(read.site) && isRecent(it)).isPresent();
    }

    /**
     * Uses both clocks, as one can be set back, and the other stands still while the machine
     * sleeps.
     */
    private boolean isRecent(Read it) {
        return !it.isDoubtful
                && (isOnlyNode
                        || (System.nanoTime() - it.nanos < SiteLimits.ROLE_KEPT.toNanos()
                                && clock.millis() - it.millis < SiteLimits.ROLE_KEPT.toMillis()));
    }

    /** With all changes that were acknowledged before the call. */
    public Site current() {
        return isOnlyNode ? recent() : read();
    }

    private Site read() {
        Optional<Long> notice = isOnlyNode ? Optional.empty() : notices.earlier();
        long millis = clock.millis();
        long nanos = System.nanoTime();
        return publish(new Read(stored(), millis, nanos, false, notice));
    }

    /** A damaged file must not stop a store that never had this row. */
    private Site stored() {
        try {
            return table.find(NAME).orElse(Site.ALONE);
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION || marks.isSite()) {
                throw failure;
            }
            return Site.ALONE;
        }
    }

    private synchronized Site publish(Read next) {
        Read before = last;
        if (before.nanos != 0 && next.nanos - before.nanos < 0) {
            return before.isDoubtful ? next.site : before.site;
        }
        last = next;
        if (before.site.role() != next.site.role()) {
            log.atInfo()
                    .addKeyValue("role", TextForms.format(next.site.role()))
                    .addKeyValue("term", next.site.term())
                    .log("Site has a new role");
            listeners.forEach(it -> it.accept(next.site));
        }
        return next.site;
    }

    /** Changes the row atomically, and returns what it has stored. */
    @CanIgnoreReturnValue
    public Site update(UnaryOperator<Site> change) {
        Site stored;
        try {
            stored =
                    table.update(NAME, row -> Optional.of(change.apply(row.orElse(Site.ALONE))))
                            .orElseThrow();
        } finally {
            doubt();
        }
        var _ = read();
        return stored;
    }

    private synchronized void doubt() {
        last = new Read(last.site, clock.millis(), System.nanoTime(), true, Optional.empty());
    }

    /** Returns once no node can act on what the row was before the call. */
    public void awaitNotice(Pause pause) {
        if (!isOnlyNode) {
            notices.give();
            Step.pause(() -> pause.forAbout(SiteLimits.ROLE_KEPT.plusSeconds(1)));
        }
    }
}
