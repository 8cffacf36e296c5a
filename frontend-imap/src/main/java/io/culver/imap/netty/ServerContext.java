package io.culver.imap.netty;

import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.session.SessionContext;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * What all connections of a server share.
 *
 * @param threads runs the sessions
 */
record ServerContext(
        SessionContext sessions,
        Optional<Certificates> certificates,
        UnauthenticatedConnections unauthenticated,
        Timeouts timeouts,
        UploadConfig uploads,
        Executor threads,
        Clock clock) {

    /** The same server with sessions of another protocol. */
    ServerContext with(SessionContext others) {
        return new ServerContext(
                others,
                certificates,
                unauthenticated,
                timeouts,
                UploadConfig.STANDARD,
                threads,
                clock);
    }
}
