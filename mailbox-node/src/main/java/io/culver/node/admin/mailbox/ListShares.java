package io.culver.node.admin.mailbox;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.standing.AccountPause;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Cause;
import io.culver.model.ListedMailbox;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Administrators of some domains do not get what other domains share with the account. */
@Description(
        name = "mailbox shares",
        audit = "list-shares",
        right = Right.MAIL,
        reads = true,
        users = true,
        takesLong = true,
        text = "Lists what an account shares with whom, and what others share with it.")
public record ListShares(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<MailboxTopic, ListShares.Listed>, Paged {

    /**
     * Pages have first all that is given, then all that is received.
     *
     * @param senders who may send under the account's addresses; on the first page
     * @param paused how many of all given shares are paused, if any; on the first page
     * @param pausedShares those of {@code given} that are paused
     * @param pausedSenders the same of {@code senders}
     * @param withoutKey the owners whose mailboxes {@code received} lacks, as their keys are
     *     missing
     */
    public record Listed(
            List<Share> given,
            List<Received> received,
            List<LoginName> senders,
            Optional<String> next,
            List<KeyedRight> keyed,
            Optional<Long> paused,
            List<Share> pausedShares,
            List<LoginName> pausedSenders,
            List<LoginName> withoutKey) {}

    /** A mailbox of another account, with the rights that all entries together give. */
    public record Received(LoginName owner, MailboxName mailbox, RightLetters rights) {
        private static Received of(LoginName owner, ListedMailbox mailbox) {
            return new Received(owner, mailbox.name(), RightLetters.of(mailbox.rights()));
        }
    }

    private record Keyless(LoginName owner) {}

    @Override
    public Listed run(Call<MailboxTopic> on) {
        int size = pageSize();
        var own = new Mailboxes(on, account);
        NavigableMap<String, Record> page = new TreeMap<>();
        BiConsumer<String, Record> add =
                (key, entry) -> {
                    if (key.compareTo(after.orElse("")) > 0) {
                        page.put(key, entry);
                    }
                };
        Function<MailboxState, List<Share>> lister = Share.lister(on);
        AccountState state = own.current();
        for (MailboxState mailbox : state.mailboxes()) {
            List<Share> shares = lister.apply(mailbox);
            for (int i = 0; i < shares.size(); i++) {
                // The key is shown, so it has no name that the caller may not see.
                add.accept(
                        "given " + mailbox.name() + "\t" + HexFormat.of().toHexDigits((short) i),
                        shares.get(i));
            }
        }
        if (page.size() <= size) {
            addReceived(on, own.account(), add, () -> page.size() > size);
        }
        List<String> keys = page.keySet().stream().limit(size).toList();
        List<Record> entries = keys.stream().map(page::get).toList();
        AccountPause pause = on.topic().pauses().of(own.account(), account, state);
        List<Share> given = only(Share.class, entries);
        return new Listed(
                given,
                only(Received.class, entries),
                after.isEmpty() ? on.topic().delegates().given(own.account()) : List.of(),
                page.size() > size ? Optional.of(keys.getLast()) : Optional.empty(),
                after.isEmpty()
                        ? KeyedRight.allOf(account, on).keySet().stream().limit(Paged.MOST).toList()
                        : List.of(),
                after.isEmpty() ? Share.paused(pause, _ -> true) : Optional.empty(),
                Share.pausedAmong(given, pause, on),
                after.isEmpty() ? pausedSenders(on, own.account(), pause) : List.of(),
                only(Keyless.class, entries).stream().map(Keyless::owner).toList());
    }

    private static List<LoginName> pausedSenders(
            Call<MailboxTopic> on, AccountId account, AccountPause pause) {
        return pause.isOn()
                ? on.topic().unpaused().others(account, pause).stream()
                        .map(DirectoryEntry::login)
                        .toList()
                : List.of();
    }

    /** Reads one owner after the other, and only those that the page needs. */
    private void addReceived(
            Call<MailboxTopic> on,
            AccountId user,
            BiConsumer<String, Record> add,
            BooleanSupplier isFull) {
        Groups.Sharing sharing = on.topic().identifiers().sharing(user);
        NavigableMap<String, SharingRecords.Owner> owners = new TreeMap<>();
        sharing.owners().stream()
                .filter(it ->
                        on.caller().owns(user) || on.topic().access().has(on.caller(), it.login()))
                .forEach(it -> owners.put("received " + it.login() + " ", it));
        var guest = new Actor.Guest(user, sharing.groups());
        String from = after.orElse("");
        owners.forEach((prefix, owner) -> {
            if ((prefix.compareTo(from) > 0 || from.startsWith(prefix)) && !isFull.getAsBoolean()) {
                Runnable read =
                        () ->
                                listed(on, owner.account(), guest)
                                        .forEach(it ->
                                                add.accept(
                                                        prefix + it.name(),
                                                        Received.of(owner.login(), it)));
                if (!Cause.MISSING_KEY.passes(read)) {
                    add.accept(prefix, new Keyless(owner.login()));
                }
            }
        });
    }

    private static List<ListedMailbox> listed(Call<MailboxTopic> on, AccountId owner, Actor guest) {
        try {
            AccountState state = on.topic().owners().owner(owner).currentOutline();
            return new Permissions(state, on.topic().identifiers().guests().in(owner, state, guest))
                    .list();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return List.of(); // its record is left over
        }
    }

    private static <T> List<T> only(Class<T> type, List<Record> entries) {
        return entries.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.keyed().forEach(it -> out.line("%s", it.line()));
        listed.senders().forEach(it -> out.line("%s may send as %s", it, account));
        listed.given()
                .forEach(it -> out.line("%s: %s for %s", it.mailbox(), it.rights(), it.with()));
        listed.given().forEach(it -> it.noteNewHolder(out));
        Share.notePaused(listed.paused(), account, out);
        listed.received()
                .forEach(it -> out.line("%s: %s from %s", it.mailbox(), it.rights(), it.owner()));
        listed.withoutKey()
                .forEach(it ->
                        out.failure("what " + it + " shares is unknown, as its key is missing"));
    }
}
