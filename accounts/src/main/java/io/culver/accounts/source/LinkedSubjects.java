package io.culver.accounts.source;

import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which user of the OpenID provider has opened an account under each of its names. A later user
 * with that name is another person. OpenID Connect Core 1.0 §5.7
 */
public record LinkedSubjects(Registry registry) {
    /** More than an account has names. Beyond it, the oldest link is dropped. */
    private static final int LINKS = 4 * AccountLimits.ALIASES;

    private static final int ATTEMPTS = 10;

    /** A user's id, which their provider never gives to anybody else. */
    public record Subject(String issuer, String id) {}

    /** Links the name at its first login with this provider. Fails with {@code UNAVAILABLE}. */
    public boolean admits(AccountId account, LoginName name, Subject subject) {
        String key = digest(subject.issuer + " " + name.unicode()) + "=";
        String link = key + digest(subject.id);
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Registry.Row> row = find(account);
            List<String> links =
                    new ArrayList<>(row.map(LinkedSubjects::linksIn).orElse(List.of()));
            if (links.stream().anyMatch(it -> it.startsWith(key))) {
                return links.contains(link);
            }
            links.addFirst(link);
            if (store(account, row, links.stream().limit(LINKS).toList())) {
                return true;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Too many first logins to one account");
    }

    /** Gives each name to whoever logs in with it next. */
    void unlink(AccountId account) {
        find(account).ifPresent(registry::delete);
    }

    private boolean store(AccountId account, Optional<Registry.Row> present, List<String> links) {
        Octets text = Octets.wrap(String.join(" ", links).getBytes(StandardCharsets.UTF_8));
        return present.isPresent()
                ? registry.replace(present.get(), text)
                : registry.add(new Registry.Row(section(account), account.toString(), text));
    }

    private Optional<Registry.Row> find(AccountId account) {
        return registry.find(section(account), account.toString());
    }

    private static List<String> linksIn(Registry.Row row) {
        return List.of(new String(row.value().toArray(), StandardCharsets.UTF_8).split(" ", -1));
    }

    private static String section(AccountId account) {
        return AccountSections.OIDC_SUBJECTS.of(account).text();
    }

    private static String digest(String text) {
        return SharingRecords.derived("subject", text).toString();
    }
}
