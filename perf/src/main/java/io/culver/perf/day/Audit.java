package io.culver.perf.day;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Searches the INBOX of accounts for the deliveries that no phone has found. */
final class Audit {
    private static final int AT_ONCE = 8;
    private static final int ATTEMPTS = 4;
    private static final int MAX_PAGE = 1000;

    private final Servers servers;
    private final People people;
    private final Ledger ledger;
    private final AtomicLong missing = new AtomicLong();
    private final AtomicLong unnoticed = new AtomicLong();
    private final AtomicLong unchecked = new AtomicLong();

    Audit(Servers servers, People people, Ledger ledger) {
        this.servers = servers;
        this.people = people;
        this.ledger = ledger;
    }

    /** Must run while nothing is delivered. */
    Deliveries run() throws InterruptedException {
        List<Integer> accounts = ledger.accounts();
        Crew.forEach(accounts.size(), AT_ONCE, index -> check(accounts.get(index)));
        return new Deliveries(
                ledger.acknowledged(), missing.get(), unnoticed.get(), unchecked.get());
    }

    private void check(int account) throws InterruptedException {
        int before = ledger.openAt(account);
        var backoff = new Backoff();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Session session =
                    Session.inbox(servers, people.accounts().get(account), account + attempt)) {
                search(session, account);
                missing.addAndGet(ledger.openAt(account));
                if (account < people.withPhones()) {
                    unnoticed.addAndGet(before - ledger.openAt(account));
                }
                return;
            } catch (Setback _) {
                backoff.pause();
            }
        }
        unchecked.addAndGet(ledger.openAt(account));
    }

    /** Reads from the newest message backwards, so that the usual case costs one small FETCH. */
    private void search(Session session, int account) throws Setback {
        int page = ledger.openAt(account);
        for (int last = session.exists().count(); last > 0 && ledger.openAt(account) > 0; ) {
            int first = Math.max(1, last - Math.min(page, MAX_PAGE) + 1);
            ledger.stamps(session, first, last).forEach(stamp -> ledger.found(account, stamp));
            last = first - 1;
            page = Math.min(4 * page, MAX_PAGE);
        }
    }
}
