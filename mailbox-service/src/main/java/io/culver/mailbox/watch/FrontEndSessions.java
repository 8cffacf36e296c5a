package io.culver.mailbox.watch;

import io.culver.accounts.session.OpenSessions;
import io.culver.model.Version;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The sessions at all front ends. Only the front ends know them; each opens a {@link Watch} at
 * every node, over which the node can ask for them. Thread-safe.
 */
public final class FrontEndSessions implements OpenSessions {
    /** How long to wait for the next response of any front end. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** Responses that wait: each front end sends one at a time. */
    private static final int PAGES = 1_000;

    private final Set<Watch> watches;
    private final AtomicLong queries = new AtomicLong();
    private final Map<Long, BlockingQueue<Page>> waiting = new ConcurrentHashMap<>();

    /**
     * Asks these front ends.
     *
     * @param watches one for each front end, as they come and go
     */
    FrontEndSessions(Set<Watch> watches) {
        this.watches = watches;
    }

    /**
     * A response to {@link Notice.SessionsWanted}.
     *
     * @param next the cursor for the next page, or 0
     * @param total all sessions of the front end, if it reports them
     */
    public record Page(
            Watch sender,
            List<OpenSession> sessions,
            long next,
            Optional<Long> total,
            Optional<Version> version) {}

    /**
     * A connected front end.
     *
     * @param sessions empty if it did not respond
     */
    public record FrontEnd(
            String name, boolean responds, Optional<Long> sessions, Optional<Version> version) {}

    /** The connected front ends, by one small response of each. */
    public List<FrontEnd> frontEnds() {
        List<Watch> connected = List.copyOf(watches);
        Map<Watch, Page> last = new HashMap<>();
        var _ = ask(new SessionFilter.Named("none"), page -> last.put(page.sender(), page));
        return connected.stream()
                .filter(watches::contains)
                .map(it ->
                        new FrontEnd(
                                it.frontEnd(),
                                last.containsKey(it),
                                Optional.ofNullable(last.get(it)).flatMap(Page::total),
                                Optional.ofNullable(last.get(it)).flatMap(Page::version)))
                .toList();
    }

    @Override
    public void end(SessionFilter filter, SessionEndReason reason) {
        watches.forEach(it -> it.send(new Notice.SessionsEnd(filter, reason)));
    }

    @Override
    public int list(SessionFilter filter, Consumer<List<OpenSession>> sessions) {
        return ask(filter, page -> sessions.accept(page.sessions()));
    }

    /** Returns the number of front ends that did not respond. */
    private int ask(SessionFilter filter, Consumer<Page> responses) {
        long query = queries.incrementAndGet();
        BlockingQueue<Page> pages = new ArrayBlockingQueue<>(PAGES);
        waiting.put(query, pages);
        try {
            Set<Watch> asked = new HashSet<>(watches);
            asked.forEach(it -> it.send(new Notice.SessionsWanted(query, filter, 0)));
            while (!asked.isEmpty()) {
                Page page = pages.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
                if (page == null) {
                    break;
                }
                responses.accept(page);
                if (page.next() == 0) {
                    asked.remove(page.sender());
                } else {
                    page.sender().send(new Notice.SessionsWanted(query, filter, page.next()));
                }
            }
            asked.retainAll(watches); // one that has disconnected has no sessions
            return asked.size();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return watches.size();
        } finally {
            waiting.remove(query);
        }
    }

    /** Takes a response. Ignored if nobody waits for it any more. */
    public void receive(long query, Page page) {
        BlockingQueue<Page> pages = waiting.get(query);
        if (pages != null) {
            var _ = pages.offer(page);
        }
    }
}
