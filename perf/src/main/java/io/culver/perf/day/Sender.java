package io.culver.perf.day;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One delivering process of an MTA. It does not try again after a refusal. */
final class Sender implements Worker {
    private static final int ATTEMPTS = 3;

    /** MTAs reuse a connection for a short time only, so new servers get their share. */
    private static final Duration REUSE = Duration.ofSeconds(30);

    private final Servers servers;
    private final List<Login> accounts;
    private final List<byte[]> mail;
    private final Ledger ledger;
    private final Tally tally;
    private int turn = ThreadLocalRandom.current().nextInt();
    private long opened;
    private @Nullable LmtpSession session; // null while disconnected

    Sender(Servers servers, List<Login> accounts, List<byte[]> mail, Ledger ledger, Tally tally) {
        this.servers = servers;
        this.accounts = accounts;
        this.mail = mail;
        this.ledger = ledger;
        this.tally = tally;
    }

    @Override
    public void run(Task task) {
        Ledger.Stamp stamp = ledger.enter(task);
        byte[] message = ledger.stamped(mail.get((int) (stamp.number() % mail.size())), stamp);
        if (deliver(accounts.get(task.account()).name(), message)) {
            ledger.acknowledge();
            tally.succeeded(task.command(), task.planned());
        } else {
            ledger.cancel(task.account(), stamp);
        }
    }

    private boolean deliver(String recipient, byte[] message) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                session().deliver(recipient, message);
                return true;
            } catch (Setback e) {
                tally.met(e);
                close();
                if (!e.endedConnection()) {
                    return false;
                }
            }
        }
        tally.abandoned(Command.DELIVERY);
        return false;
    }

    private LmtpSession session() throws Setback {
        if (System.nanoTime() - opened > REUSE.toNanos()) {
            close();
        }
        if (session == null) {
            session = LmtpSession.open(servers.lmtp(), servers.trust(), turn++);
            opened = System.nanoTime();
        }
        return session;
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
