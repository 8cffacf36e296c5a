package io.culver.lmtp.filter;

import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.SpecialUse;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.SeenIds;
import io.culver.sieve.delivery.Account;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What scripts know of the recipient. Only their own scripts can be included. */
final class RecipientAccount implements Account {
    private final FilteredAccount account;
    private final String address;
    private final Set<MailboxName> mailboxes;
    private final Map<SpecialUse, MailboxName> uses = new EnumMap<>(SpecialUse.class);

    RecipientAccount(FilteredAccount account, String address) {
        this.account = account;
        this.address = address;
        this.mailboxes =
                account.mailboxes().stream()
                        .map(ListedMailbox::name)
                        .collect(Collectors.toUnmodifiableSet());
        account.mailboxes()
                .forEach(it -> it.use().ifPresent(use -> uses.putIfAbsent(use, it.name())));
    }

    @Override
    public boolean hasMailbox(MailboxName name) {
        return mailboxes.contains(name);
    }

    @Override
    public NameForm nameForm() {
        return account.nameForm().orElse(NameForm.STANDARD);
    }

    @Override
    public Optional<MailboxName> mailboxFor(SpecialUse use) {
        return Optional.ofNullable(uses.get(use));
    }

    @Override
    public boolean hasUse(MailboxName name, SpecialUse use) {
        return mailboxFor(use).equals(Optional.of(name));
    }

    /** The address without the detail behind its plus sign: senders may know both. */
    @Override
    public List<String> addresses() {
        return List.of(address.replaceFirst("\\+[^@]*", ""));
    }

    @Override
    public Optional<String> script(ScriptPlace place, String name) {
        return place == ScriptPlace.PERSONAL
                ? Optional.ofNullable(account.included().get(name))
                : Optional.empty();
    }

    /** Changes when the user changes what filters their mail; the same in all processes. */
    int scriptsHash() {
        return 31 * account.script().hashCode() + account.included().hashCode();
    }

    @Override
    public boolean hasSeen(String id) {
        return account.seen().contains(SeenIds.key(id));
    }
}
