package io.culver.lmtp.lookup;

import io.culver.lmtp.socket.Connection;
import io.culver.lmtp.socket.Listener;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;

/**
 * Serves both protocols: only a request of the socketmap protocol begins with a digit. Thread-safe.
 */
public final class LookupServer implements Listener.Protocol {
    private final Socketmap tables;
    private final QuotaPolicy policy;

    /**
     * @param rejectsOverQuota whether mail to a full account bounces; otherwise its sender tries
     *     again
     */
    public LookupServer(Owners owners, boolean rejectsOverQuota, MeterRegistry meters) {
        var log = new LookupLog(meters);
        tables = new Socketmap(owners, log);
        policy = new QuotaPolicy(owners, rejectsOverQuota, log);
    }

    @Override
    public void serve(Connection connection) throws IOException {
        boolean isInStep = true;
        while (isInStep && connection.peek() >= 0) {
            isInStep =
                    Character.isDigit(connection.peek())
                            ? tables.answer(connection)
                            : policy.answer(connection);
        }
    }
}
