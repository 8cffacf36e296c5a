package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Waits;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that serve one receiver on this node. Accounts take turns, and one sender has an
 * account at a time. Thread-safe.
 */
public final class Senders {
    private static final Logger log = LoggerFactory.getLogger(Senders.class);

    private final Positions positions;
    private final Peers peers;
    private final int count;
    private final PositionListing listing;
    private final WaitingAccounts waiting = new WaitingAccounts();

    /** A permit for each further thread. Threads exist only while accounts wait. */
    private final Semaphore free;

    private volatile Optional<Runnable> newThread = Optional.empty();

    /** Takes note of accounts from now on, and serves them once it is started. */
    public Senders(StoredPositions positions, Peers peers, int count) {
        this.positions = positions;
        this.peers = peers;
        this.count = count;
        free = new Semaphore(count);
        listing =
                new PositionListing(
                        pass ->
                                pass.forEachOwn(
                                        positions.receiver().slices(),
                                        it -> positions.forEach(it, this::pass)),
                        this::isCrowded);
    }

    /** The same with a listing that serves several receivers. The caller starts its round. */
    public Senders(Positions positions, PositionListing listing, Peers peers, int count) {
        this.positions = positions;
        this.listing = listing;
        this.peers = peers;
        this.count = count;
        free = new Semaphore(count);
    }

    /**
     * Begins to send, as soon as the store is the original.
     *
     * @param threads run each task on a thread of its own
     * @param pause throws {@link CancellationException} when sending ends
     */
    public void start(
            AccountSender sender, StoreCopy copy, Executor threads, Rounds rounds, Pause pause) {
        start(sender, copy, threads, pause);
        rounds.start(listing.round().waitingBy(pause));
    }

    /** The same without the round of the listing. */
    public void start(AccountSender sender, StoreCopy copy, Executor threads, Pause pause) {
        newThread = Optional.of(() -> threads.execute(() -> send(sender, copy, pause)));
        for (int i = 0; i < count; i++) {
            addThread();
        }
    }

    private void addThread() {
        if (newThread.isPresent() && waiting.hasNext() && free.tryAcquire()) {
            newThread.orElseThrow().run();
        }
    }

    /** Passes an account to the node that it belongs to. */
    private void pass(AccountId account) {
        if (!peers.belongsElsewhere(account)) {
            resume(account);
        } else if (!peers.resumeReceiver(positions.number(), account)) {
            listing.request();
        }
    }

    /** Whether so many accounts wait here that listings can wait. */
    public boolean isCrowded() {
        return waiting.size() > ReceiverLimits.WAITING_ACCOUNTS / 2;
    }

    /** Serves an account after a commit of this node. Returns at once. */
    public void committed(AccountId account, Optional<Bookmark> base) {
        add(new WaitingAccount(account, base, false));
    }

    /** Serves an account that a listing has found. Returns at once. */
    public void resume(AccountId account) {
        add(new WaitingAccount(account, Optional.empty(), true));
    }

    private void add(WaitingAccount account) {
        if (!waiting.add(account)) {
            listing.request();
        }
        addThread();
    }

    /** Lets the next listing begin soon. */
    public void listSoon() {
        listing.request();
    }

    /** The number of accounts that wait in memory, or are being served. */
    public int waiting() {
        return waiting.size();
    }

    private void send(AccountSender sender, StoreCopy copy, Pause pause) {
        try {
            copy.awaitOriginal(pause::forAbout);
            for (var next = waiting.take(); next.isPresent(); next = waiting.take()) {
                waiting.release(next.get(), serve(next.get(), sender, pause));
                copy.awaitOriginal(pause::forAbout);
            }
        } catch (CancellationException _) {
            waiting.close(); // the positions show the node's successor where to resume
        } finally {
            free.release();
        }
        addThread(); // for an account that came after the last look
    }

    /** Returns whether the account needs another turn. */
    private boolean serve(WaitingAccount account, AccountSender sender, Pause pause) {
        try {
            if (!account.takeRequest() && peers.belongsElsewhere(account.account())) {
                pass(account.account());
                return false;
            }
            AccountSender.Result result =
                    positions
                            .find(account.account())
                            .map(row -> take(account, row, sender))
                            .orElse(AccountSender.Result.DONE);
            account.storeWorked();
            if (result == AccountSender.Result.RECEIVER_FAILED) {
                sender.awaitRetry(pause);
            }
            return result != AccountSender.Result.DONE;
        } catch (CancellationException end) {
            throw end;
        } catch (RuntimeException failure) {
            pause.forAbout(ReceiverLimits.STORE_PAUSE);
            if (account.retriesStore()) {
                return true;
            }
            log.atWarn()
                    .addKeyValue("receiver", positions.number())
                    .addKeyValue("account", account.account())
                    .setCause(failure)
                    .log("What a receiver waits for could not be read; the next listing retries");
            return false;
        }
    }

    private AccountSender.Result take(WaitingAccount account, Stored row, AccountSender sender) {
        try {
            return sender.take(account, row);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            positions.forget(account.account(), row);
            return AccountSender.Result.DONE;
        }
    }

    /** Begins no further turn. */
    public void stop() {
        waiting.close();
    }

    /** Waits for a while until the turns that had begun have stored their positions. */
    public void awaitStop() {
        if (Waits.within(
                ReceiverLimits.CLOSING_TIME, (time, unit) -> free.tryAcquire(count, time, unit))) {
            free.release(count);
        }
    }
}
