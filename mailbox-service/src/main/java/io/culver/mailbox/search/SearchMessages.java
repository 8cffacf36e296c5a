package io.culver.mailbox.search;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Criteria;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.RelevancyCalculator;
import io.culver.mailbox.domain.TextMatches;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.TextSearchLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Relevancy;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchResult;
import io.culver.model.SearchedMailbox;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * SEARCH: the search service matches criteria about text, the account's state matches the others,
 * and the results are joined by email id. RFC 9051 §6.4.4
 */
public final class SearchMessages {
    private final AccountOwners owners;
    private final TextAnswers texts;

    public SearchMessages(AccountOwners owners, TextAnswers texts) {
        this.owners = owners;
        this.texts = texts;
    }

    /**
     * The matches in one mailbox.
     *
     * @param mailbox its state when it was searched
     * @param at the account's last change that the search included
     */
    public record Found(MailboxState mailbox, SearchResult result, ModSeq at) {
        /** Without the mailbox's state. */
        public SearchedMailbox toSearchedMailbox() {
            return new SearchedMailbox(
                    mailbox.id(), mailbox.name(), mailbox.uidValidity(), result, at);
        }
    }

    /**
     * The messages that match, among all that were acknowledged before the call. Can fail with
     * {@code NO_SUCH_MAILBOX}; {@code LIMIT} for too many texts; {@code UNAVAILABLE} if the search
     * service does not answer and the messages cannot be scanned instead.
     */
    public Found search(AccountUse use, MailboxId mailbox, SearchCriteria criteria) {
        return search(use, List.of(mailbox), criteria)
                .findFirst()
                .orElseThrow(() -> new MailException(MailError.NO_SUCH_MAILBOX, "No such mailbox"));
    }

    /**
     * Searches several mailboxes in one state of the account; missing ones are skipped. Texts are
     * looked up once for all mailboxes.
     *
     * @return lazily: each mailbox is searched when the stream reaches it
     */
    public Stream<Found> search(AccountUse use, List<MailboxId> mailboxes, SearchCriteria wanted) {
        AccountOwner owner = owners.owner(use.account());
        AccountState state = owner.current();
        SearchCriteria criteria =
                wanted.replace(
                        it -> isOfLostTime(it, owner, state) ? new SearchCriteria.All() : it);
        List<MailboxState> searched =
                mailboxes.stream()
                        .flatMap(id -> state.mailbox(id).stream())
                        .map(it -> it.as(use.actor()))
                        .toList();
        if (searched.isEmpty()) {
            return Stream.empty();
        }
        Map<SearchCriteria, TextMatches> text = matchTexts(use, searched, criteria, state.seq());
        return searched.stream().map(mailbox -> search(mailbox, criteria, text, state.seq()));
    }

    /** Clients ask for the number after the last one that they know. */
    private static boolean isOfLostTime(
            SearchCriteria criteria, AccountOwner owner, AccountState state) {
        return criteria instanceof SearchCriteria.ChangedSince(var first)
                && first.isAfter(ModSeq.ZERO)
                && owner.changes().isLost(state, new ModSeq(first.value() - 1));
    }

    private static Found search(
            MailboxState searched,
            SearchCriteria criteria,
            Map<SearchCriteria, TextMatches> text,
            ModSeq at) {
        Criteria.Matches matches =
                new Criteria(it -> Objects.requireNonNull(text.get(it)).asPredicate())
                        .search(searched.messages(), criteria);
        Relevancy relevancy =
                RelevancyCalculator.of(searched.messages(), matches.uids(), criteria, text);
        var result = new SearchResult(matches.uids(), matches.highestModSeq(), relevancy);
        return new Found(searched, result, at);
    }

    private Map<SearchCriteria, TextMatches> matchTexts(
            AccountUse use, List<MailboxState> searched, SearchCriteria criteria, ModSeq minSeq) {
        List<SearchCriteria> wanted = List.copyOf(Criteria.textOf(criteria));
        if (wanted.size() > TextSearchLimits.TEXT_CRITERIA) {
            throw MailboxLimit.TEXT_CRITERIA.refusal();
        }
        Map<SearchCriteria, TextMatches> found = new HashMap<>();
        if (!wanted.isEmpty()) {
            List<SearchCriteria> asked =
                    use.actor() instanceof Actor.Guest
                            ? wanted.stream().map(SearchMessages::isolated).toList()
                            : wanted;
            List<TextMatches> matches =
                    texts.match(use.account(), asked, Candidates.of(searched, criteria), minSeq);
            for (int i = 0; i < wanted.size(); i++) {
                found.put(wanted.get(i), matches.get(i));
            }
        }
        return found;
    }

    /** The index also has the messages that are hidden from a guest. */
    private static SearchCriteria isolated(SearchCriteria text) {
        return text instanceof SearchCriteria.Fuzzy it
                ? new SearchCriteria.Fuzzy(it.wanted(), true)
                : text;
    }
}
