package io.culver.perf.day;

/** A phone in IDLE. It fetches a header field of new mail, and catches up after a reconnection. */
final class Phone {
    private final Connection connection;
    private final int account;
    private final Ledger ledger;
    private final Tally tally;
    private final Backoff backoff = new Backoff();

    Phone(Connection connection, int account, Ledger ledger, Tally tally) {
        this.connection = connection;
        this.account = account;
        this.ledger = ledger;
        this.tally = tally;
    }

    /** Runs until it is interrupted. The load never expunges, so message numbers stay valid. */
    void run() throws InterruptedException {
        int known = connection.session().exists().count();
        while (true) {
            Session session = connection.session();
            try {
                Session.Exists news =
                        session.exists().count() > known ? session.exists() : session.idle(known);
                if (news.count() > known) {
                    fetch(session, known + 1, news);
                    known = news.count();
                }
                backoff.reset();
            } catch (Setback e) {
                connection.met(e);
                if (!e.endedConnection()) {
                    backoff.pause();
                }
            }
        }
    }

    private void fetch(Session session, int first, Session.Exists news) throws Setback {
        for (Ledger.Stamp stamp : ledger.stamps(session, first, news.count())) {
            ledger.found(account, stamp);
            tally.took(Command.NOTICE, news.at() - stamp.planned());
        }
        tally.succeeded(Command.FETCH_NEW, news.at());
    }
}
