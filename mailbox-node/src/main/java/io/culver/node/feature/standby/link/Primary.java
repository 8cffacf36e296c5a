package io.culver.node.feature.standby.link;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.record.AccountRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The protocol between two sites: what a standby requests from its primary. After a forced
 * promotion, the new primary uses the same calls to fence and rescue the former one. No call writes
 * mail.
 *
 * <p>A pass calls {@link #changes}, fetches what that lists with {@link #accounts}, {@link
 * #account}, {@link #snapshot}, {@link #contents} and {@link #row}, and ends with {@link #confirm}.
 * A comparison calls {@link #keys} and {@link #compare}. Roles change through {@link #steer}.
 *
 * <p>Each call can fail with a {@link LinkFailure}. {@code sites.proto} has the messages.
 * Thread-safe.
 */
public interface Primary extends AutoCloseable {
    /** What {@link #steer} does, and what its argument is. An action that names none ignores it. */
    enum Action {
        /** Changes nothing. */
        STATE,
        /** Makes the caller the standby. The argument is the secret of its invitation. */
        JOIN,
        /**
         * Completes a planned switch, so that the demotion cannot be cancelled. The argument is
         * {@link State#demotion}.
         */
        HAND_OVER,
        /**
         * Stops the site from serving, unless its term is higher than the argument: the caller's
         * term, in decimal.
         */
        FENCE,
        /** Returns once no log of a fenced site can change. */
        SETTLE,
        /** Records that a fenced site's mail was fetched, so that it may become a standby. */
        RESCUED
    }

    /**
     * A site as it describes itself.
     *
     * @param term the number of forced promotions
     * @param demotion names the latest one
     * @param time by its own clock
     * @param release higher with each release of Culver
     * @param keyProbe an empty value, sealed with its key for credentials: a standby must be able
     *     to open it
     * @param suspends whether it withholds the rights that a distrusted primary has shipped
     * @param mark the number of the release whose formats its store may have
     * @param gap the age of its store after the last gap in its heartbeat; zero if there was none
     */
    record State(
            SiteRole role,
            int term,
            Optional<String> demotion,
            Instant time,
            int release,
            Octets keyProbe,
            boolean suspends,
            boolean isEncrypted,
            int mark,
            long gap) {}

    /**
     * A change that the standby must fetch.
     *
     * @param isOfLog whether it is a change of an account's log, and not of a record
     * @param ticket identifies the change, and is returned with the confirmation
     * @param reached in a confirmation, the end of the primary's log as it was fetched
     */
    record Pending(RecordKey key, boolean isOfLog, String ticket, ModSeq reached) {
        public Pending reaching(ModSeq head) {
            return new Pending(key, isOfLog, ticket, head);
        }
    }

    /**
     * The beginning of a pass.
     *
     * @param state as it was before the changes were listed
     * @param passes for each part, the value of its last confirmed pass
     * @param isWhole whether these are all changes of the requested parts
     */
    record Changes(State state, List<String> passes, List<Pending> pending, boolean isWhole) {}

    /**
     * The end of a pass.
     *
     * @param seen for each part of the pass, its value in {@link Changes#passes}
     * @param pass the random value of this pass, which replaces those
     * @param stored the changes that need not be listed any more
     * @param lag the age of the standby's time of completeness; absent if it has none
     * @param leftOut how many accounts and records the standby leaves out
     * @param mark as in {@link State}, of the standby
     */
    record Confirmation(
            Map<Integer, String> seen,
            String pass,
            List<Pending> stored,
            Optional<Duration> lag,
            long leftOut,
            boolean isEncrypted,
            int mark) {}

    /** The status of an account at the primary. */
    enum Standing {
        OPEN,
        /** It is being moved to another service, or was. */
        HELD,
        /** Also if nothing is left of it. */
        DELETED,
        /** It has no name yet, or follows another server. */
        ARRIVING
    }

    /**
     * An account at the primary.
     *
     * @param head the last entry of its log; absent if it has no log
     * @param relation whether that log continues the caller's
     * @param entries that follow the caller's last one, as they are stored; maybe not all
     * @param record absent if it was not requested, or the account has no name and cannot be
     *     undeleted. Under legal hold, it is {@linkplain AccountRecord#isErased erased} instead
     * @param isRescued whether {@link #markRescued} was called for this head, in this term
     * @param isUnderHold whether a legal hold keeps it; false unless the record was requested
     */
    record Account(
            Standing standing,
            Optional<EntryId> head,
            ShippedLog.Relation relation,
            List<Octets> entries,
            Optional<AccountRecord> record,
            Unsent unsent,
            boolean isRescued,
            boolean isUnderHold) {}

    /** The arguments of {@link #account}. */
    record Wanted(AccountId account, Optional<EntryId> known, boolean withRecord) {}

    /**
     * An account with its new mail.
     *
     * @param contents of its entries, as {@link #contents} sends them; none if they are large
     */
    record Fetched(Account account, List<AccountPart.Content> contents) {}

    /**
     * What one site has of an account or a record, for a comparison.
     *
     * @param digest empty if it has nothing
     * @param isLive whether it has the account, and that is not deleted
     */
    record Summary(RecordKey key, Octets digest, boolean isLive) {
        public static Summary absent(RecordKey key) {
            return new Summary(key, Octets.EMPTY, false);
        }
    }

    /**
     * Runs an action that concerns the site's role, and returns the resulting state.
     *
     * @param argument as the {@link Action} defines it
     */
    @CanIgnoreReturnValue
    State steer(Action action, String argument);

    /**
     * Begins a pass: lists the changes in these parts that are not confirmed, up to {@link
     * SiteLimits#CHANGES}.
     */
    Changes changes(Set<Integer> parts);

    /**
     * Ends a pass, so that the changes which it has stored are no longer listed. Those of a part
     * stay listed if another pass has confirmed that part meanwhile. A pass can divide its changes
     * among several calls.
     */
    void confirm(Confirmation pass);

    /**
     * Returns the entries that follow a known one, and what else the account has.
     *
     * @param known the end of the caller's log; absent if it wants no entries
     * @param withRecord whether it also wants the {@link AccountRecord}
     */
    Account account(AccountId account, Optional<EntryId> known, boolean withRecord);

    /**
     * As {@link #account} and {@link #contents}, for up to {@link SiteLimits#BATCH} accounts. The
     * caller must request each account that is missing by itself: it has failed, or the response
     * was full.
     */
    Map<AccountId, Fetched> accounts(List<Wanted> wanted);

    /**
     * Returns one state of an account, without the contents of its messages.
     *
     * @param isLatest whether the present state is wanted, and not the oldest that is retained
     */
    AccountSnapshot snapshot(AccountId account, boolean isLatest);

    /**
     * Streams the contents of these emails in the given order. Leaves out what is damaged or
     * missing, so a content can be absent or end early.
     */
    void contents(AccountId account, List<EmailId> emails, Consumer<AccountPart.Content> out);

    /**
     * Returns a record that is not an account, as it is stored; absent if it does not exist. Fails
     * with {@code INVALID} for a key that is not shipped.
     */
    Optional<Octets> row(RecordKey key);

    /** Streams the keys of all accounts and shipped records in these slices, in batches. */
    void keys(List<DirectorySlice> slices, Consumer<List<RecordKey>> out);

    /**
     * Compares the caller's summaries with the primary's, and lists those that differ as changed,
     * for the next pass. Returns those of them that were not listed before.
     */
    List<Summary> compare(List<Summary> own);

    /**
     * Records at a fenced site that the caller has rescued an account. Once that site is a standby,
     * it may discard its log of the account.
     */
    void markRescued(AccountId account);

    /** Returns many accounts and records for a rescue, without entries and maybe without UIDLs. */
    Survey survey(List<RecordKey> keys);

    /**
     * Returns the former primaries that the site knows of.
     *
     * @param standby the caller's fingerprint, if it follows this site. A former primary does so
     *     only after its rescue
     * @param due the rescues that such a standby knows of
     */
    List<FormerPrimary> formerPrimaries(Optional<String> standby, List<FormerPrimary> due);

    /** Releases the connection, if there is one. */
    @Override
    default void close() {}
}
