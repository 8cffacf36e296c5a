package io.culver.perf.day;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A client that logs in, checks for new mail and leaves, as webmail and polling phones do. */
final class Visitor implements Worker {
    private static final int ATTEMPTS = 3;

    private final Servers servers;
    private final List<Login> accounts;
    private final Tally tally;

    Visitor(Servers servers, List<Login> accounts, Tally tally) {
        this.servers = servers;
        this.accounts = accounts;
        this.tally = tally;
    }

    @Override
    public void run(Task task) {
        int turn = ThreadLocalRandom.current().nextInt();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Session session =
                    Session.login(servers, accounts.get(task.account()), turn + attempt)) {
                session.command("STATUS INBOX (MESSAGES UIDNEXT UNSEEN)");
                session.logout();
                tally.succeeded(task.command(), task.planned());
                return;
            } catch (Setback e) {
                tally.met(e);
                if (!e.endedConnection()) {
                    return;
                }
            }
        }
        tally.abandoned(task.command());
    }
}
