package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Octets;
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What users and administrators do, by seed. */
final class Users {
    private final RandomGenerator random;
    private final ManualClock clock;
    private final Witness witness;
    private int count;

    Users(RandomGenerator random, ManualClock clock, Witness witness) {
        this.random = random;
        this.clock = clock;
        this.witness = witness;
    }

    <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    void tick() {
        clock.advance(Duration.ofMillis(random.nextInt(1, 2_000)));
    }

    /**
     * Makes one change.
     *
     * @param visits whether the programs use this site
     * @param deletes whether accounts are deleted and undeleted
     */
    void act(SimulatedSite site, boolean visits, boolean deletes) {
        tick();
        // Few names, so that accounts take each other's.
        Optional<LoginName> free =
                any(
                        Stream.of("ada", "bob", "cy", "dee")
                                .map(LoginName::new)
                                .filter(it -> site.directory().find(it).isEmpty())
                                .toList());
        Optional<DirectoryEntry> chosen = any(site.accounts());
        AccountId account;
        if (chosen.isEmpty() || (site.accounts().size() < 3 && random.nextInt(4) == 0)) {
            account = addOrUndelete(site, free.orElseThrow(), deletes);
        } else {
            account = chosen.get().account();
            if (random.nextInt(3) == 0) {
                administer(site, chosen.get(), free, deletes);
            } else if (random.nextInt(5) == 0) {
                share(site, account);
            } else {
                changeMail(site, account);
            }
        }
        witness.acknowledged(site, account);
        if (visits && random.nextInt(3) > 0) {
            witness.visit(site, account);
        }
        tick();
    }

    private AccountId addOrUndelete(SimulatedSite site, LoginName name, boolean undeletes) {
        List<Deletion> deleted = new ArrayList<>();
        site.directory().forEachDeletion(deleted::add);
        Optional<Deletion> back =
                deleted.stream()
                        .filter(it ->
                                undeletes
                                        && it.entry().login().equals(name)
                                        && it.time()
                                                .plus(Duration.ofDays(1))
                                                .isAfter(clock.instant()))
                        .max(Comparator.comparing(Deletion::time));
        if (back.isPresent() && random.nextBoolean()) {
            site.core.accounts().accounts().deletion().undelete(back.get());
            return back.get().entry().account();
        }
        var account = new AccountId(new UUID(random.nextLong(), random.nextLong()));
        site.add(account, name.value());
        return account;
    }

    private void administer(
            SimulatedSite site, DirectoryEntry entry, Optional<LoginName> free, boolean deletes) {
        AccountStore store = site.core.accounts().store();
        AccountId account = entry.account();
        String administrator =
                "{\"name\":\"a\",\"id\":\"%s\",\"tokenHash\":\"none\"}".formatted(++count);
        Octets value = Octets.wrap(administrator.getBytes(StandardCharsets.US_ASCII));
        switch (random.nextInt(deletes ? 9 : 8)) {
            case 0, 1, 2, 3 ->
                    free.ifPresent(it ->
                            assertEquals(
                                    AccountDirectory.Outcome.DONE,
                                    store.directory().replace(entry, entry.with(it, Set.of()))));
            case 4 ->
                    assertEquals(
                            AccountDirectory.Outcome.DONE,
                            store.directory()
                                    .replace(entry, entry.with(new PasswordHash("$" + count))));
            case 5 ->
                    assertTrue(
                            store.credentials().delete(account, "app")
                                    || store.credentials()
                                            .add(account, new StoredCredential("app", value)));
            case 6 ->
                    assertTrue(
                            store.registry()
                                    .find("administrator", account.toString())
                                    .map(store.registry()::delete)
                                    .orElseGet(() ->
                                            store.registry()
                                                    .add(
                                                            new Registry.Row(
                                                                    "administrator",
                                                                    account.toString(),
                                                                    value))));
            case 7 -> site.core.mail().lives().resync(account);
            default -> {
                site.core.accounts().accounts().deletion().delete(entry.login());
                witness.deleted(account);
            }
        }
    }

    /**
     * Changes who reads the archive, and files a message in it or in a mailbox that inherits from
     * it.
     */
    private void share(SimulatedSite site, AccountId account) {
        var archive = new MailboxName("Archive");
        var group = new GroupName("team");
        Optional<LoginName> guest =
                any(
                        site.accounts().stream()
                                .filter(it -> !it.account().equals(account))
                                .map(DirectoryEntry::login)
                                .toList());
        String name = guest.map(LoginName::value).orElse("nobody");
        String with =
                any(List.of(name, "-" + name, "$team", "$team", "$team", "-$team", "anyone"))
                        .orElseThrow();
        site.share(account, archive, with, random.nextInt(4) == 0 ? "" : "lr");
        if (guest.isPresent() && site.groups().users(group).contains(guest.get())) {
            site.groups().remove(group, guest.get());
        } else {
            guest.ifPresent(it -> site.groups().add(group, it));
        }
        String text = "Subject: " + ++count + "\r\n\r\nText\r\n";
        site.file(account, random.nextInt(3) == 0 ? new MailboxName("Archive/Old") : archive, text);
        witness.delivered(account, text);
    }

    private void changeMail(SimulatedSite site, AccountId account) {
        MailboxState inbox = site.state(account).requireMailbox(MailboxName.INBOX);
        Optional<MessageRow> row = any(SimulatedSite.rows(inbox));
        int dice = random.nextInt(10);
        if (row.isEmpty() || dice < 5) {
            String text = "Subject: " + ++count + "\r\n\r\nText\r\n";
            site.deliver(account, text);
            witness.delivered(account, text);
            return;
        }
        UidSet uid = UidSet.of(row.get().uid());
        if (dice < 8) {
            Flags seen = Flags.of(Flag.SEEN);
            site.execute(
                    account,
                    new Request.StoreFlags(
                            inbox.id(),
                            uid,
                            row.get().flags().contains(Flag.SEEN)
                                    ? new FlagChange.Remove(seen)
                                    : new FlagChange.Add(seen)));
        } else if (dice == 8) {
            site.execute(
                    account, new Request.MoveMessages(inbox.id(), uid, new MailboxName("Archive")));
        } else {
            witness.expunged(site.text(account, row.get().email()));
            site.execute(account, new Request.RemoveMessages(inbox.id(), inbox.uidValidity(), uid));
        }
    }
}
