package io.culver.mailbox.search;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.SearchCriteria;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Takes no answer from the index of a life that was given up. A search node compares an index with
 * the log only when it is asked for a later change. ADR 0067
 */
record SameLifeSearch(TextSearch index, AccountOwners owners) implements TextSearch {

    @Override
    public Answer query(
            AccountId account,
            List<SearchCriteria> criteria,
            ModSeq minSeq,
            Duration patience,
            Supplier<Optional<Answer>> scan) {
        Answer answer = index.query(account, criteria, minSeq, patience, scan);
        if (isInLog(account, answer.upTo())) {
            return answer;
        }
        try {
            var _ = index.query(account, criteria, answer.upTo().next(), Duration.ZERO);
        } catch (MailException _) {
            // The node has rebuilt the index, though the log may end before that change.
        }
        answer = index.query(account, criteria, minSeq, patience);
        if (!isInLog(account, answer.upTo())) {
            throw Cause.INDEX_NOT_READY.refusal();
        }
        return answer;
    }

    /** Reads the store only if the index is ahead of this node. */
    private boolean isInLog(AccountId account, ModSeq change) {
        AccountOwner owner = owners.owner(account);
        AccountState known = owner.cachedOutline();
        AccountState state = change.isAfter(known.seq()) ? owner.currentOutline() : known;
        return !change.isAfter(state.seq()) && !state.lives().skip(change);
    }

    @Override
    public void advance(AccountId account, ModSeq seq) {
        index.advance(account, seq);
    }
}
