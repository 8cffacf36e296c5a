package io.culver.lmtp.lookup;

import io.culver.lmtp.limits.QuestionLimits;
import io.culver.lmtp.socket.Connection;
import io.culver.model.AccountId;
import io.culver.model.Undelivered;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The policy that refuses mail for full accounts, and from connections whose login has ended. It
 * leaves all other mail to the MTA's next rule.
 */
final class QuotaPolicy {
    private static final String QUESTION = "room";

    /** Also the context in which Postfix asks only about the login. */
    private static final String LOGIN = "login";

    private static final String UNDECIDED = "DUNNO";
    private static final Set<String> READ =
            Set.of(
                    "request",
                    "sender",
                    "recipient",
                    "size",
                    "sasl_username",
                    "client_address",
                    "policy_context");
    private static final Pattern SIZE = Pattern.compile("[0-9]{1,18}");

    private final Owners owners;
    private final String full;
    private final LookupLog log;

    /**
     * @param rejectsOverQuota whether mail to a full account bounces; otherwise its sender tries
     *     again
     */
    QuotaPolicy(Owners owners, boolean rejectsOverQuota, LookupLog log) {
        this.owners = owners;
        this.full =
                rejectsOverQuota
                        ? "552 5.2.2 The mailbox is full"
                        : "452 4.2.2 The mailbox is full; try again later";
        this.log = log;
    }

    /**
     * Answers one request: {@code *(name "=" value LF) LF}
     *
     * @return false if it is malformed; the protocol then wants no reply, but the end of the
     *     connection
     */
    boolean answer(Connection connection) throws IOException {
        Map<String, String> request = new HashMap<>();
        for (String line = line(connection); !line.isEmpty(); line = line(connection)) {
            int equals = line.indexOf('=');
            if (equals < 0) {
                log.malformed("A line of a policy request is no attribute");
                return false;
            }
            if (READ.contains(line.substring(0, equals))) {
                request.putIfAbsent(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        if (!"smtpd_access_policy".equals(request.get("request"))) {
            log.malformed("The request is no smtpd_access_policy");
            return false;
        }
        connection.write("action=" + action(request) + "\n\n");
        return true;
    }

    private String action(Map<String, String> request) {
        String user = request.getOrDefault("sasl_username", "");
        String action =
                user.isEmpty()
                        ? UNDECIDED
                        : loginAction(user, request.getOrDefault("client_address", ""));
        if (!action.equals(UNDECIDED) || LOGIN.equals(request.get("policy_context"))) {
            return action;
        }
        String size = request.getOrDefault("size", "");
        long octets = SIZE.matcher(size).matches() ? Long.parseLong(size) : 0;
        return action(
                request.getOrDefault("sender", ""), request.getOrDefault("recipient", ""), octets);
    }

    private String loginAction(String user, String client) {
        try {
            boolean hasEnded = owners.mustLogInAgain(user, client);
            log.answered(LOGIN, user, !hasEnded);
            return hasEnded ? Owners.LOG_IN_AGAIN : UNDECIDED;
        } catch (RuntimeException failure) {
            log.deferred(LOGIN, user, failure);
            return "DEFER_IF_PERMIT 4.3.0 The account is unavailable; try again later";
        }
    }

    /** What is cut off is too long for an address. */
    private static String line(Connection connection) throws IOException {
        return connection.readLine(QuestionLimits.LOOKUP).value();
    }

    private String action(String sender, String recipient, long octets) {
        try {
            Optional<AccountId> refusing =
                    owners.ownerOf(recipient, Owners.Purpose.OTHER)
                            .filter(it -> !it.isSuspended()) // its user cannot make room
                            .map(Owners.Owner::account)
                            .filter(it -> !owners.hasRoom(it, octets));
            refusing.ifPresent(it ->
                    owners.note(
                            it, new Undelivered(Undelivered.Reason.OVER_QUOTA, sender, "", "")));
            boolean hasRoom = refusing.isEmpty();
            log.answered(QUESTION, recipient, hasRoom);
            return hasRoom ? UNDECIDED : full;
        } catch (RuntimeException failure) {
            log.deferred(QUESTION, recipient, failure);
            return "DEFER_IF_PERMIT 4.3.0 The mailbox is unavailable; try again later";
        }
    }
}
