package io.culver.mailbox.contents;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.sieve.AccountNeeds;
import io.culver.model.sieve.FilterOffer;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds what filters the mail that arrives for an account: only what its scripts may need. */
public final class ActiveFilter {
    private final AccountOwners owners;
    private final StoredGlobalScripts globalScripts;
    private final Clock clock;

    public ActiveFilter(AccountOwners owners, StoredGlobalScripts globalScripts, Clock clock) {
        this.owners = owners;
        this.globalScripts = globalScripts;
        this.clock = clock;
    }

    /**
     * Returns what filters a message; empty if it can be stored as it is. A script that was changed
     * at another node may be missing for a moment.
     *
     * @param detail of the address to which the message was sent
     * @param translatesNames whether accounts without their own form show other names than the
     *     stored ones
     */
    public Optional<FilteredAccount> find(
            AccountId id, String detail, FilterOffer offer, boolean translatesNames) {
        AccountState account = owners.owner(id).cachedOutline();
        Map<AnnotationName, Octets> annotations = account.annotations().values();
        Optional<GlobalScripts> changed =
                Optional.of(globalScripts.recent())
                        .filter(it -> !it.version().equals(offer.globalVersion()));
        boolean isNeeded = offer.isNeeded() || changed.isPresent();
        if (!isNeeded && !UserScripts.mayBeActive(annotations)) {
            return Optional.empty();
        }
        UserScripts scripts = UserScripts.of(annotations);
        if (!isNeeded && scripts.active().isEmpty()) {
            return Optional.empty();
        }
        String script = scripts.activeText().orElse("");
        GlobalScripts unknown = changed.orElse(GlobalScripts.NONE);
        AccountNeeds needs = offer.needs().and(script).and(unknown.before()).and(unknown.after());
        Map<String, String> included = needs.scripts() ? byName(scripts) : Map.of();
        for (String text : included.values()) {
            needs = needs.and(text);
        }
        Optional<NameForm> form = NameForm.in(annotations);
        boolean hasTwoNames = form.map(it -> !it.showsStoredNames()).orElse(translatesNames);
        return Optional.of(
                new FilteredAccount(
                        script,
                        included,
                        (hasTwoNames || needs.mailboxes())
                                ? account.list().stream().filter(it -> it.id().isPresent()).toList()
                                : List.of(),
                        form,
                        DetailMailbox.find(account, detail).orElse(MailboxName.INBOX),
                        SeenIds.keys(annotations, clock.instant()),
                        changed));
    }

    private static Map<String, String> byName(UserScripts scripts) {
        return scripts.texts().entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().value(), Map.Entry::getValue));
    }
}
