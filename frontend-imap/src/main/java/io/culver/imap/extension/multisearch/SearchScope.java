package io.culver.imap.extension.multisearch;

import io.culver.imap.base.search.SearchArguments;
import io.culver.imap.base.search.SearchProgram;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.State;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.ListedMailbox;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Progress;
import io.culver.model.SearchCriteria;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The mailboxes that one ESEARCH searches: in one call if possible, else one after the other.
 * Mailboxes that are deleted meanwhile are skipped. RFC 7377 §2
 */
record SearchScope(List<ListedMailbox> mailboxes, State.LoggedIn state) {

    List<MailboxMatches> search(SearchProgram.Keys keys, Progress progress) {
        var probe = new ViewProbe();
        SearchCriteria criteria = keys.resolve(probe);
        return probe.isUsed() || state.session().messageLimit().limitsEveryCommand()
                ? searchEach(keys, progress)
                : searchTogether(criteria);
    }

    private List<MailboxMatches> searchTogether(SearchCriteria criteria) {
        SequencedMap<MailboxId, MailboxName> ids = new LinkedHashMap<>();
        mailboxes.forEach(it -> it.id().ifPresent(id -> ids.put(id, it.name())));
        return state.session().search(() -> state.account().search(ids, criteria)).stream()
                .map(it -> MailboxMatches.of(it, criteria, state))
                .toList();
    }

    private List<MailboxMatches> searchEach(SearchProgram.Keys keys, Progress progress) {
        List<MailboxMatches> found = new ArrayList<>();
        long messages = 0;
        for (int i = 0; i < mailboxes.size(); i++) {
            try {
                OpenMailbox mailbox = open(mailboxes.get(i));
                MailboxView view = view(mailbox);
                SearchCriteria criteria = keys.resolve(view);
                messages += view.count(SearchArguments.named(criteria));
                state.session().messageLimit().checkCommand(messages);
                found.add(MailboxMatches.search(mailbox, criteria, state));
            } catch (MailException refusal) {
                refusal.rethrowUnless(MailError.NO_SUCH_MAILBOX);
            }
            progress.at(i + 1, mailboxes.size());
        }
        return found;
    }

    private OpenMailbox open(ListedMailbox mailbox) {
        return state instanceof State.Selected selected
                        && mailbox.id().filter(selected::isOf).isPresent()
                ? selected.mailbox()
                : state.account().open(mailbox.name(), false);
    }

    /** The messages that the client knows, or would know if it selected the mailbox. */
    private MailboxView view(OpenMailbox mailbox) {
        return state instanceof State.Selected selected
                        && selected.isOf(mailbox.snapshot().status().id())
                ? selected.view()
                : new MailboxView(mailbox.snapshot(), false, state.session().responseOptions());
    }
}
