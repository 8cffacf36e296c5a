package io.culver.mailbox.contents;

import io.culver.mailbox.domain.AccountState;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What filters the mail that arrives for an account: only what its active script may need. */
final class ActiveFilter {
    private final AccountState account;
    private final Map<AnnotationName, Octets> annotations;
    private final String script;
    private final Map<String, String> included;

    private ActiveFilter(AccountState account, UserScripts scripts, String script) {
        this.account = account;
        this.annotations = account.annotations().values();
        this.script = script;
        this.included = script.contains("include") ? byName(scripts) : Map.of();
    }

    private static Map<String, String> byName(UserScripts scripts) {
        return scripts.texts().entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().value(), Map.Entry::getValue));
    }

    /**
     * Returns what filters a message; empty without an active script.
     *
     * @param detail of the address to which the message was sent
     * @param translatesNames whether accounts without their own form show other names than the
     *     stored ones
     */
    static Optional<FilteredAccount> of(
            AccountState account, String detail, boolean translatesNames, Instant now) {
        if (!UserScripts.mayBeActive(account.annotations().values())) {
            return Optional.empty();
        }
        UserScripts scripts = UserScripts.of(account.annotations().values());
        return scripts.activeText()
                .map(script ->
                        new ActiveFilter(account, scripts, script)
                                .forMail(detail, translatesNames, now));
    }

    private FilteredAccount forMail(String detail, boolean translatesNames, Instant now) {
        Optional<NameForm> form = NameForm.in(annotations);
        boolean hasTwoNames = form.map(it -> !it.showsStoredNames()).orElse(translatesNames);
        return new FilteredAccount(
                script,
                included,
                hasTwoNames || mentions("mailbox", "special-use", "&")
                        ? account.list().stream().filter(it -> it.id().isPresent()).toList()
                        : List.of(),
                form,
                DetailMailbox.find(account, detail).orElse(MailboxName.INBOX),
                SeenIds.keys(annotations, now));
    }

    /**
     * Whether a script has one of these texts. {@code require} has to name the extensions that test
     * mailboxes, and only a name with {@code &} can be in modified UTF-7.
     */
    private boolean mentions(String... texts) {
        return Stream.concat(Stream.of(script), included.values().stream())
                .anyMatch(text -> Stream.of(texts).anyMatch(text::contains));
    }
}
