package io.culver.perf.day;

import org.jspecify.annotations.Nullable;

/** The session of a mail program or phone, which it replaces after it ends. Not thread-safe. */
final class Connection implements AutoCloseable {
    private final Servers servers;
    private final Login login;
    private final Tally tally;
    private final Runnable onOpen;
    private final Runnable onClose;
    private int turn;
    private @Nullable Session session; // null while disconnected

    /**
     * @param turn selects the first front end; each reconnection takes the next
     */
    Connection(
            Servers servers,
            Login login,
            int turn,
            Tally tally,
            Runnable onOpen,
            Runnable onClose) {
        this.servers = servers;
        this.login = login;
        this.turn = turn;
        this.tally = tally;
        this.onOpen = onOpen;
        this.onClose = onClose;
    }

    /** Returns the session with INBOX selected. Connects if needed, until that succeeds. */
    Session session() throws InterruptedException {
        long begin = System.nanoTime();
        var backoff = new Backoff();
        while (session == null) {
            try {
                session = Session.inbox(servers, login, turn++);
                tally.succeeded(Command.CONNECT, begin);
                onOpen.run();
            } catch (Setback e) {
                tally.met(e);
                backoff.pause();
            }
        }
        return session;
    }

    /** Records a setback of the session, and drops the session if it has ended. */
    void met(Setback setback) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        tally.met(setback);
        if (setback.endedConnection()) {
            close();
        }
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
            session = null;
            onClose.run();
        }
    }
}
