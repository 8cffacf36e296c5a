package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import java.util.List;
import java.util.OptionalLong;

/** Deletes contents (octets and metas of messages) that no mailbox refers to. */
public interface ContentDeleter {
    /** Deletes contents by their metas. Returns how many existed. */
    int delete(AccountId account, List<EmailId> emails);

    /** The same, with the links to their threads that no message of the present state needs. */
    int sweep(AccountId account, List<EmailId> emails, AccountState present);

    /** Deletes only these links. */
    void unlink(AccountId account, List<EmailId> emails, AccountState present);

    /** Deletes chunks without a meta, which an interrupted upload may have left. */
    void deleteWithoutMeta(AccountId account, List<EmailId> emails);

    /**
     * Deletes contents of a removed account, damaged ones included. Returns how many had a meta.
     */
    @CanIgnoreReturnValue
    default int deleteAll(AccountId account, List<EmailId> emails) {
        return deleteAll(account, emails, 0);
    }

    /**
     * The same, where ids below {@code unswept} have no chunk unless they have a meta. That saves a
     * write for each message that is long gone.
     */
    int deleteAll(AccountId account, List<EmailId> emails, long unswept);

    /**
     * Deletes what else is stored about the contents of a removed account, after the last of them.
     */
    default void forget(AccountId account) {}

    /** The first id from {@code from} on and below {@code to} that has a meta, sound or not. */
    OptionalLong firstId(AccountId account, long from, long to);
}
