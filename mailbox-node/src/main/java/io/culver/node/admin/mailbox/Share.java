package io.culver.node.admin.mailbox;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.sharing.AclUsers;
import io.culver.mailbox.standing.AccountPause;
import io.culver.mailbox.standing.PausedShare;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Output;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An entry of a mailbox's access control list: for a user, for a group, or else for anyone.
 *
 * @param negative whether they lose these rights, even if other entries give them
 */
public record Share(
        MailboxName mailbox,
        Optional<LoginName> user,
        Optional<GroupName> group,
        boolean anyone,
        boolean negative,
        RightLetters rights,
        boolean nameHasNewHolder) {

    /**
     * Lists the entries of mailboxes, with the names that their users have now. Reads each name
     * once.
     */
    static Function<MailboxState, List<Share>> lister(Call<MailboxTopic> on) {
        Predicate<AclIdentifier.User> hasNewHolder = newHoldersIn(on.directory());
        Map<AclIdentifier, AclIdentifier> known = new HashMap<>();
        AclUsers users = on.topic().identifiers().users();
        return mailbox ->
                users.shown(mailbox.acl(), known).entries().stream()
                        .map(it -> of(mailbox.name(), it, hasNewHolder))
                        .toList();
    }

    /**
     * Finds entries whose name belongs to another account than their rights do. Reads each name
     * once.
     */
    private static Predicate<AclIdentifier.User> newHoldersIn(AccountDirectory directory) {
        Map<LoginName, Optional<AccountId>> holders = new HashMap<>();
        return user -> {
            Optional<AccountId> holder =
                    holders.computeIfAbsent(
                            user.login(),
                            it -> directory.findQuickly(it).map(DirectoryEntry::account));
            return holder.isPresent() && !holder.equals(user.account());
        };
    }

    /**
     * The number of an account's shares that are paused in the chosen mailboxes; absent for none.
     */
    static Optional<Long> paused(AccountPause pause, Predicate<MailboxName> isChosen) {
        return Optional.of(
                        pause.shares().stream()
                                .filter(it -> isChosen.test(it.mailbox().name()))
                                .count())
                .filter(it -> it > 0);
    }

    /** Those of these listed shares of which an entry is paused. */
    static List<Share> pausedAmong(List<Share> listed, AccountPause pause, Call<MailboxTopic> on) {
        Map<AclIdentifier, AclIdentifier> known = new HashMap<>();
        Set<Map.Entry<MailboxName, Grantee>> paused = new HashSet<>();
        for (PausedShare it : pause.shares()) {
            var alone = new AccessControlList(List.of(it.entry()));
            AclEntry shown =
                    on.topic().identifiers().users().shown(alone, known).entries().getFirst();
            paused.add(of(it.mailbox().name(), shown, _ -> false).key());
        }
        return listed.stream().filter(it -> paused.contains(it.key())).toList();
    }

    private Map.Entry<MailboxName, Grantee> key() {
        return Map.entry(mailbox, with());
    }

    static void notePaused(Optional<Long> count, LoginName account, Output out) {
        count.ifPresent(it ->
                out.note(
                        "paused, as the account's user is gone: %s of these shares; 'account confirm %s --preview' names them"
                                .formatted(it, account)));
    }

    /** Programs read the lines of a list, so this is a note beside them. */
    void noteNewHolder(Output out) {
        if (nameHasNewHolder) {
            out.note(
                    "%s: the entry for %s does not apply to the account that has this name now"
                            .formatted(mailbox, with()));
        }
    }

    private static Share of(
            MailboxName mailbox, AclEntry entry, Predicate<AclIdentifier.User> hasNewHolder) {
        AclIdentifier whom = entry.identifier();
        return new Share(
                mailbox,
                whom instanceof AclIdentifier.User it ? Optional.of(it.login()) : Optional.empty(),
                whom instanceof AclIdentifier.Group it ? Optional.of(it.group()) : Optional.empty(),
                whom instanceof AclIdentifier.Anyone,
                entry.isNegative(),
                RightLetters.of(entry.rights()),
                whom instanceof AclIdentifier.User it
                        && entry.deniedName().isEmpty()
                        && hasNewHolder.test(it));
    }

    /** As {@link ShareMailbox} takes it. */
    public Grantee with() {
        String name =
                user.or(() -> group.map(GroupName::identifier))
                        .map(LoginName::value)
                        .orElse(AclIdentifier.ANYONE);
        return new Grantee((negative ? AclEntry.NEGATIVE : "") + name);
    }
}
