package io.culver.operations.past;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.Groups;
import io.culver.mailbox.history.AccountHistory;
import io.culver.mailbox.history.AccountPast;
import io.culver.mailbox.history.MissingMail;
import io.culver.mailbox.history.RestoreMail;
import io.culver.mailbox.history.SupportConsent;
import io.culver.mailbox.limits.PastLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.undo.UndoChanges;
import io.culver.operations.api.Consents;
import io.culver.operations.api.OperationType;
import io.culver.operations.api.Parts;
import io.culver.operations.api.Topic;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** The history of an account, and bringing mail back. */
public final class PastTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(
                new OperationType(BringBack.class),
                new OperationType(ComparePast.class),
                new OperationType(FindMessages.class),
                new OperationType(GiveConsent.class),
                new OperationType(ListActivity.class),
                new OperationType(ListMessages.class),
                new OperationType(ListMissing.class),
                new OperationType(RestoreMailboxes.class),
                new OperationType(ShowConsent.class),
                new OperationType(ShowHistory.class),
                new OperationType(ShowStory.class),
                new OperationType(UndeleteMessages.class),
                new OperationType(Undo.class),
                new OperationType(WithdrawConsent.class));
    }

    @Override
    public Map<String, String> groups() {
        return Map.of(
                "account consent",
                        "Lets support see the senders and subjects of an account for a day.",
                "message",
                        "Finds messages, shows what happened to them, and restores deleted ones.");
    }

    @Override
    public void addTo(Parts parts) {
        AccountOwners owners = parts.get(AccountOwners.class);
        RestoreMail restore = parts.get(RestoreMail.class);
        Groups groups = parts.get(Accounts.class).groups();
        parts.add(new AccountHistory(owners, groups));
        parts.add(new AccountPast(owners, parts.get(Store.class).messages(), groups));
        parts.add(new MissingMail(owners, groups, restore));
        parts.add(new UndoChanges(owners, restore, PastLimits.UNDONE_MESSAGES));
        parts.add(
                new Replays(
                        PastLimits.REPLAYS, PastLimits.REPLAYS_OF_ACCOUNT, PastLimits.REPLAY_WAIT));
        SupportConsent consent = parts.add(new SupportConsent(owners, parts.get(Clock.class)));
        parts.<Consents>add(account -> consent.until(account).isPresent());
    }
}
