package io.culver.http.api;

import io.culver.http.web.HttpLimits;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.node.frame.access.ShowCaller;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Bounds the calls with large arguments at once. Thread-safe. */
final class LargeCalls {
    /** For each call, its administrator; empty for a user. */
    private final List<Optional<LoginName>> running = new ArrayList<>();

    /** Makes the call, or returns 429. */
    Response make(ShowCaller.Shown caller, Supplier<Response> call) {
        Optional<LoginName> administrator = caller.name().filter(_ -> !caller.rights().isEmpty());
        if (!begin(administrator)) {
            return Problems.tooManyRequests("too many large calls at once");
        }
        try {
            return call.get();
        } finally {
            end(administrator);
        }
    }

    private synchronized boolean begin(Optional<LoginName> administrator) {
        return running.size() < HttpLimits.LARGE_CALLS
                && Collections.frequency(running, administrator) < HttpLimits.LARGE_CALLS_OF_CALLER
                && running.add(administrator);
    }

    private synchronized void end(Optional<LoginName> administrator) {
        running.remove(administrator);
    }
}
