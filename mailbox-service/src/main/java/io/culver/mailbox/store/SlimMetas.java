package io.culver.mailbox.store;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.storage.NeedsBucket;
import java.util.Collection;
import java.util.Map;

/**
 * Replaces metas by slim ones, and back (ADR 0089). Readers find one of the two at any time, also
 * after a failure. Neither step brings back a meta that is deleted meanwhile.
 */
public interface SlimMetas {
    /**
     * Slims the metas of up to {@link MailboxLimits#BEGINNINGS} messages, and deletes octets that
     * are beside them. Damaged metas stay.
     */
    void slim(AccountId account, Collection<EmailId> emails);

    /**
     * Replaces those of as many metas that are slim.
     *
     * @param sealed the whole metas, as {@link StoredMeta#sealed} returns them
     */
    void makeWhole(AccountId account, Map<EmailId, Octets> sealed);

    /** Keeps versions from starting that know no slim metas. */
    NeedsBucket mark();
}
