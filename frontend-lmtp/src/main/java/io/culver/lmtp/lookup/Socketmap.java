package io.culver.lmtp.lookup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.limits.QuestionLimits;
import io.culver.lmtp.protocol.MailAddress;
import io.culver.lmtp.socket.Connection;
import io.culver.lmtp.socket.Connection.Text;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Four tables with addresses as keys. {@code blocked} has the login names that may not send any
 * more; {@code recipients} has all for which mail is accepted; {@code senders} has the login names
 * of the users who may send as each; {@code groups} has the addresses of the users behind that of a
 * group.
 */
final class Socketmap {
    private static final String RECIPIENTS = "recipients";
    private static final String SENDERS = "senders";
    private static final String GROUPS = "groups";
    private static final String BLOCKED = "blocked";
    private static final String FOUND = "OK ";
    private static final String NOT_FOUND = "NOTFOUND ";

    private final Owners owners;
    private final LookupLog log;

    Socketmap(Owners owners, LookupLog log) {
        this.owners = owners;
        this.log = log;
    }

    /**
     * Answers one request: {@code length ":" table SP key ","}
     *
     * @return false if the next request cannot be found after this one
     */
    boolean answer(Connection connection) throws IOException {
        Optional<Text> request = readNetstring(connection);
        String reply =
                request.map(this::reply).orElseGet(() -> refusal("The request is no netstring"));
        connection.write(reply.getBytes(UTF_8).length + ":" + reply + ",");
        return request.isPresent();
    }

    private static Optional<Text> readNetstring(Connection connection) throws IOException {
        int length = 0;
        int digits = 0;
        for (int octet = connection.read(); octet != ':'; octet = connection.read()) {
            if (octet < '0' || octet > '9' || ++digits > QuestionLimits.LENGTH_DIGITS) {
                return Optional.empty();
            }
            length = 10 * length + octet - '0';
        }
        Text text = connection.readText(length, QuestionLimits.LOOKUP);
        return connection.read() == ',' ? Optional.of(text) : Optional.empty();
    }

    private String reply(Text request) {
        int space = request.value().indexOf(' ');
        String table = request.value().substring(0, Math.max(0, space));
        if (!List.of(RECIPIENTS, SENDERS, GROUPS, BLOCKED).contains(table)) {
            return refusal("No such table; there are recipients, senders, groups and blocked");
        }
        String address = request.value().substring(space + 1);
        try {
            Optional<String> value = find(table, address);
            log.answered(table, address, value.isPresent());
            return value.map(it -> FOUND + it).orElse(NOT_FOUND);
        } catch (RuntimeException failure) {
            log.deferred(table, address, failure);
            return "TEMP The accounts cannot be read now";
        }
    }

    private Optional<String> find(String table, String address) {
        return switch (table) {
            case BLOCKED ->
                    maySend(address)
                            ? Optional.of(Owners.LOG_IN_AGAIN)
                                    .filter(_ -> owners.mustLogInAgain(address, ""))
                            : Optional.of("REJECT This account may not send");
            case GROUPS -> members(address);
            case SENDERS ->
                    owners.ownerOf(address, Owners.Purpose.SENDING).flatMap(Socketmap::sender);
            default -> owners.ownerOf(address, Owners.Purpose.DELIVERY).map(_ -> address);
        };
    }

    /**
     * Postfix looks up no empty sender, so a connection that is still logged in could send with
     * that.
     */
    private boolean maySend(String login) {
        String senders = find(SENDERS, login).orElse("");
        return Stream.of(senders.split(","))
                .anyMatch(it -> it.toUpperCase(Locale.ROOT).equals(login.toUpperCase(Locale.ROOT)));
    }

    /** Postfix also asks for domains, and for the bare names of its local users. */
    private Optional<String> members(String address) {
        List<String> members =
                Owners.nameOf(address)
                        .filter(it -> it.value().indexOf('@') > 0)
                        .map(owners::expand)
                        .orElse(List.of());
        String list =
                members.stream()
                        .map(it -> new MailAddress(it).wellFormed())
                        .collect(Collectors.joining(","));
        if ((FOUND + list).getBytes(UTF_8).length > QuestionLimits.REPLY) {
            throw new MailException(
                    MailError.LIMIT, "The addresses of the group's users are too long for Postfix");
        }
        return Optional.of(list).filter(it -> !it.isEmpty());
    }

    /** Postfix would take a name with a comma for several, and let each of them send. */
    private static Optional<String> sender(Owners.Owner owner) {
        if (owner.isCatchAll()) {
            return Optional.empty();
        }
        if (owner.isSuspended()) { // stops clients that have logged in to the MTA before
            throw new MailException(MailError.LIMIT, "The domain is suspended");
        }
        return owner.senders().stream()
                .filter(it -> !it.contains(","))
                .reduce((some, next) -> some + "," + next);
    }

    private String refusal(String reason) {
        log.malformed(reason);
        return "PERM " + reason;
    }
}
