package io.culver.imap.admission;

import java.time.Duration;
import java.util.function.Supplier;

/** One authenticated connection of a user, counted against the user's limits. */
public interface UserConnection {

    /** Stands for a connection of a trusted client, or one that is not authenticated. */
    UserConnection UNLIMITED =
            new UserConnection() {
                @Override
                public Duration countCommand() {
                    return Duration.ZERO;
                }

                @Override
                public void countSent(long octets) {}

                @Override
                public <T> T search(Supplier<T> search) {
                    return search.get();
                }

                @Override
                public void end() {}
            };

    /** Counts a command; returns how long the next command must wait. */
    Duration countCommand();

    /** Counts octets that were sent, to report mass downloads. */
    void countSent(long octets);

    /**
     * Runs a search, after waiting while the user has too many others in progress.
     *
     * @throws io.culver.model.MailException LIMIT if it has waited too long
     */
    <T> T search(Supplier<T> search);

    /** Ends the connection; only the first call has an effect. */
    void end();

    /** It runs a command, or waits for news. */
    default void use() {}

    /**
     * It waits for the next command.
     *
     * @param disconnect is called on any thread if a new connection needs its place
     */
    default void rest(Runnable disconnect) {}
}
