package io.culver.lmtp.auth;

import io.culver.lmtp.auth.Login.EndedException;
import io.culver.lmtp.auth.Outcome.Kind;
import io.culver.lmtp.limits.QuestionLimits;
import io.culver.lmtp.socket.Connection.Text;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The logins in progress on one connection, and their clients' responses. Thread-safe. */
final class OpenLogins {
    /** Follows the responses of a client that sends no more. No field of a line has a tab. */
    private static final Text NO_MORE = new Text("\t", false);

    private final Map<String, Responses> byId = new HashMap<>();

    /** Those that wait for their client, the oldest first. */
    private final SequencedSet<Responses> waiting = new LinkedHashSet<>();

    private int waitingOctets;
    private int open;

    /** The responses for one login. */
    final class Responses {
        private final String id;
        private final BlockingQueue<Text> queue = new LinkedBlockingQueue<>();
        private int octets;

        private Responses(AuthRequest request) {
            id = request.id();
            octets = QuestionLimits.LOGIN_OCTETS + request.initial().length();
        }

        /**
         * Sends a challenge, and waits for the response. Throws {@link EndedException} if none
         * comes.
         */
        String next(Runnable challenge) {
            beginWaiting(this);
            challenge.run();
            Text response;
            try {
                response = queue.take();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                response = NO_MORE;
            }
            if (response.equals(NO_MORE)) {
                throw new EndedException(Kind.ABANDONED, "The client did not respond");
            }
            if (response.isCut()) {
                throw new EndedException(Kind.REFUSED, AuthSession.TOO_LONG);
            }
            return response.value();
        }
    }

    /**
     * Begins a login, and ends the wait of an earlier one with its id. Empty if there are too many.
     */
    synchronized Optional<Responses> begin(AuthRequest request) {
        if (open == QuestionLimits.LOGINS) {
            return Optional.empty();
        }
        cancel(request.id());
        var responses = new Responses(request);
        byId.put(request.id(), responses);
        open++;
        return Optional.of(responses);
    }

    /** Passes a response on. Returns false if no login takes it. */
    synchronized boolean respond(String id, Text response) {
        Responses responses = byId.get(id);
        if (responses == null) {
            return false;
        }
        endWaiting(responses);
        if (responses.queue.size() < QuestionLimits.RESPONSES) {
            responses.octets += response.value().length();
            responses.queue.add(response);
        }
        return true;
    }

    /** The login gets no further responses. */
    synchronized void cancel(String id) {
        Responses responses = byId.remove(id);
        if (responses != null) {
            endWaiting(responses);
            responses.queue.add(NO_MORE);
        }
    }

    synchronized void cancelAll() {
        List.copyOf(byId.keySet()).forEach(this::cancel);
    }

    /** Ends a login. Returns whether others are being checked. */
    synchronized boolean end(Responses responses) {
        endWaiting(responses);
        byId.remove(responses.id, responses);
        open--;
        return open > waiting.size();
    }

    private synchronized void beginWaiting(Responses responses) {
        if (responses.queue.isEmpty() && waiting.add(responses)) {
            waitingOctets += responses.octets;
        }
        while (waitingOctets > QuestionLimits.WAITING) {
            cancel(waiting.getFirst().id);
        }
    }

    private void endWaiting(Responses responses) {
        if (waiting.remove(responses)) {
            waitingOctets -= responses.octets;
        }
    }
}
