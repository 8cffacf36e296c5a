package io.culver.transfer.migration;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes requests to the other server for one user, and reconnects when a connection is lost. Gives
 * up after several lost connections without progress.
 */
final class RemoteMail implements AutoCloseable {
    /** Lost connections without any progress in between, before the account is given up. */
    private static final int ATTEMPTS_MAX = 6;

    /**
     * If the server ends connections over this many messages in a row, the server itself must be
     * broken, and lost connections count again.
     */
    private static final int BAD_MESSAGES_MAX = 20;

    private final RemoteServer server;
    private final RemoteLogin login;
    private final Duration firstPause;
    private final MigrationListener listener;
    private Optional<RemoteConnection> open = Optional.empty();
    private int failedAttempts;
    private int badMessages;

    /**
     * @param firstPause the pause after the first lost connection; it doubles with each further
     *     loss without progress
     */
    RemoteMail(
            RemoteServer server,
            RemoteLogin login,
            Duration firstPause,
            MigrationListener listener) {
        this.server = server;
        this.login = login;
        this.firstPause = firstPause;
        this.listener = listener;
    }

    /**
     * Makes a request once, over a new connection if none is open.
     *
     * @throws GivenUpException if connections have failed too often
     * @throws ServerRefusedException if the server refuses the login or the request
     * @throws IOException for other failures; the request can be made again
     */
    <T> T request(Request<T> request) throws IOException {
        try {
            RemoteConnection connection = open.isPresent() ? open.get() : connect();
            open = Optional.of(connection);
            return request.send(connection);
        } catch (ServerRefusedException e) {
            throw e;
        } catch (IOException e) {
            drop();
            if (++failedAttempts >= ATTEMPTS_MAX || Thread.currentThread().isInterrupted()) {
                throw new GivenUpException(e);
            }
            listener.note(server.toString(), "connection lost, retrying: " + e.getMessage());
            throw e;
        } catch (RuntimeException e) {
            drop(); // the rest of a response may still arrive on it
            throw e;
        }
    }

    private RemoteConnection connect() throws IOException {
        if (failedAttempts > 0) {
            LockSupport.parkNanos(firstPause.toNanos() << (failedAttempts - 1));
        }
        return RemoteConnection.open(server, login);
    }

    /**
     * Makes a request, and repeats it when the connection is lost, until {@link GivenUpException}.
     */
    <T> T requestWithRetries(Request<T> request) throws IOException {
        while (true) {
            try {
                T answer = request(request);
                resetAttempts();
                return answer;
            } catch (ServerRefusedException | GivenUpException e) {
                throw e;
            } catch (IOException _) {
                // The next attempt opens a new connection.
            }
        }
    }

    /** Must be called after progress: earlier lost connections then no longer count. */
    void resetAttempts() {
        failedAttempts = 0;
        badMessages = 0;
    }

    /** Must be called when a message is left out because the server ends connections over it. */
    void leftOutMessage() {
        if (++badMessages < BAD_MESSAGES_MAX) {
            failedAttempts = 0;
        }
    }

    private void drop() {
        open.ifPresent(RemoteConnection::drop);
        open = Optional.empty();
    }

    @Override
    public void close() {
        open.ifPresent(RemoteConnection::close);
        open = Optional.empty();
    }

    /** Sends one or more commands on a connection, and returns their result. */
    interface Request<T> {
        T send(RemoteConnection connection) throws IOException;
    }

    /** The connection has been lost too often. */
    static final class GivenUpException extends IOException {
        private static final long serialVersionUID = 1L;

        GivenUpException(IOException last) {
            super(
                    "gave up after "
                            + ATTEMPTS_MAX
                            + " lost connections; the last: "
                            + last.getMessage());
        }
    }
}
