package io.culver.lmtp.session;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.Command;
import io.culver.lmtp.protocol.CommandParser;
import io.culver.lmtp.protocol.MailAddress;
import io.culver.lmtp.protocol.RefusedException;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Optionals;
import io.culver.runtime.Parallel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Finds the recipients of one message. Those that arrive together are looked up together. */
final class RecipientLookups {
    private final MailStore store;
    private final Map<LoginName, Future<Optional<Recipient>>> begun = new HashMap<>();
    private final Set<String> answeringNodes = new HashSet<>();

    /** Later recipients of these nodes are refused without a look-up. */
    private final Set<String> failedNodes = new HashSet<>();

    RecipientLookups(MailStore store) {
        this.store = store;
    }

    /**
     * Fails with {@link RefusedException} if the answer is unknown.
     *
     * @param arrived the command lines that wait after this recipient's
     */
    Optional<Recipient> find(MailAddress address, Supplier<List<String>> arrived) {
        Optional<LoginName> name = nameOf(address);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        String node = store.nodeOf(name.get());
        Future<Optional<Recipient>> early = begun.remove(name.get());
        if (failedNodes.contains(node)) {
            throw new RefusedException(Reply.UNAVAILABLE);
        }
        try {
            if (early == null) {
                beginNext(arrived.get(), name.get(), node);
            }
            Optional<Recipient> found =
                    early == null ? store.find(name.get()) : Parallel.await(early);
            answeringNodes.add(node);
            return found;
        } catch (MailException e) {
            if (e.has(Cause.DOUBTFUL_RECIPIENT)) {
                throw new RefusedException(451, "4.1.1", String.valueOf(e.getMessage()));
            }
            if (e.error() == MailError.LIMIT) { // a directory of users is away, not the store
                throw new RefusedException(451, "4.4.3", String.valueOf(e.getMessage()));
            }
            failedNodes.add(node);
            throw new RefusedException(Reply.unavailable(e));
        }
    }

    /** A node gets several look-ups at once only after it has answered one. */
    private void beginNext(List<String> lines, LoginName current, String currentNode) {
        Set<String> asked = new HashSet<>(Set.of(currentNode));
        for (String line : lines) {
            Optional<LoginName> name = recipientIn(line);
            if (name.isEmpty() || begun.size() == LmtpLimits.LOOKUPS - 1) {
                return;
            }
            LoginName next = name.get();
            String node = store.nodeOf(next);
            if (!next.equals(current)
                    && !failedNodes.contains(node)
                    && (answeringNodes.contains(node) || asked.add(node))) {
                begun.computeIfAbsent(
                        next, _ -> Parallel.begin(Parallel.NEW_THREADS, () -> store.find(next)));
            }
        }
    }

    private static Optional<LoginName> recipientIn(String line) {
        try {
            return CommandParser.parse(line) instanceof Command.Rcpt it
                    ? nameOf(it.recipient())
                    : Optional.empty();
        } catch (RefusedException _) {
            return Optional.empty(); // it is refused in its turn
        }
    }

    /** A detail that no name can have, such as one with a space, leads to INBOX. */
    private static Optional<LoginName> nameOf(MailAddress address) {
        return loginName(address.name()).or(() -> loginName(address.nameWithoutDetail()));
    }

    private static Optional<LoginName> loginName(String text) {
        return Optionals.ifValid(() -> new LoginName(text)); // no account can have such a name
    }
}
