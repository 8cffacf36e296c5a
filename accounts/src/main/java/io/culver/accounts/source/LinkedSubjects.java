package io.culver.accounts.source;

import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Which user of the OpenID provider an account belongs to. A later user with one of its names is
 * another person. OpenID Connect Core 1.0 §5.7
 */
public record LinkedSubjects(Registry registry) {
    /** One for each issuer, or for each client of one. Beyond it, the oldest link is dropped. */
    private static final int LINKS = 100;

    private static final int ATTEMPTS = 10;

    /**
     * A user's id, which their provider never gives to anybody else.
     *
     * @param client empty unless only this client knows the user by that id
     */
    public record Subject(String issuer, String client, String id) {
        public Subject(String issuer, String id) {
            this(issuer, "", id);
        }
    }

    /**
     * Links the account at its first login with this provider. Fails with {@code UNAVAILABLE}.
     *
     * @param isDoubtful whether this login may be another person's, and so cannot make the link
     */
    public boolean admits(AccountId account, Subject subject, BooleanSupplier isDoubtful) {
        String key = digest(subject.issuer + subject.client) + "=";
        String ofAllClients = digest(subject.issuer) + "=";
        String link = key + digest(subject.id);
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Registry.Row> row = find(account);
            List<String> links =
                    new ArrayList<>(row.map(LinkedSubjects::linksIn).orElse(List.of()));
            if (links.stream().anyMatch(it -> it.startsWith(key))) {
                return links.contains(link);
            }
            // A client's own id cannot be compared with the one that all clients share.
            if (links.stream().anyMatch(it -> it.startsWith(ofAllClients))
                    || isDoubtful.getAsBoolean()) {
                return false;
            }
            links.addFirst(link);
            if (store(account, row, links.stream().limit(LINKS).toList())) {
                return true;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Too many first logins to one account");
    }

    /** Gives the account to the user who logs in next. */
    void unlink(AccountId account) {
        find(account).ifPresent(registry::delete);
    }

    private boolean store(AccountId account, Optional<Registry.Row> present, List<String> links) {
        Octets text = Octets.ofUtf8(String.join(" ", links));
        var next = new Registry.Row(section(account), account.toString(), text);
        return Registry.put(registry, present, next);
    }

    private Optional<Registry.Row> find(AccountId account) {
        return registry.find(section(account), account.toString());
    }

    private static List<String> linksIn(Registry.Row row) {
        return List.of(row.value().utf8().split(" ", -1));
    }

    private static String section(AccountId account) {
        return AccountSections.OIDC_SUBJECTS.of(account).text();
    }

    private static String digest(String text) {
        return SharingRecords.derived("subject", text).toString();
    }
}
