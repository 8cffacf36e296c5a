package io.culver.node.site.link;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.node.transfer.move.AccountPart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The calls of a standby, as {@code sites.proto} describes them. Each can fail with a {@link
 * LinkFailure}. Thread-safe.
 */
public interface Primary extends AutoCloseable {
    enum Action {
        STATE,
        JOIN,
        HAND_OVER,
        FENCE,
        SETTLE,
        RESCUED
    }

    record State(
            SiteRole role,
            int term,
            Optional<String> demotion,
            Instant time,
            int release,
            Octets keyProbe) {}

    record Pending(RecordKey key, boolean isOfLog, String ticket, ModSeq reached) {
        public Pending reaching(ModSeq head) {
            return new Pending(key, isOfLog, ticket, head);
        }
    }

    record Changes(State state, List<String> passes, List<Pending> pending, boolean isWhole) {}

    record Confirmation(
            Map<Integer, String> seen,
            String pass,
            List<Pending> stored,
            Optional<Duration> lag,
            long leftOut) {}

    enum Standing {
        OPEN,
        /** It is being moved to another service, or was. */
        HELD,
        /** Also if nothing is left of it. */
        DELETED,
        /** It has no name yet, or follows another server. */
        ARRIVING
    }

    record Account(
            Standing standing,
            Optional<EntryId> head,
            ShippedLog.Relation relation,
            List<Octets> entries,
            Optional<AccountRecord> record,
            Unsent unsent,
            boolean isRescued) {}

    record Summary(RecordKey key, Octets digest, boolean isLive) {
        public static Summary absent(RecordKey key) {
            return new Summary(key, Octets.EMPTY, false);
        }
    }

    State steer(Action action, String argument);

    Changes changes(Set<Integer> parts);

    void confirm(Confirmation pass);

    Account account(AccountId account, Optional<EntryId> known, boolean withRecord);

    AccountSnapshot snapshot(AccountId account, boolean isLatest);

    void contents(AccountId account, List<EmailId> emails, Consumer<AccountPart.Content> out);

    Optional<Octets> row(RecordKey key);

    void keys(List<DirectorySlice> slices, Consumer<List<RecordKey>> out);

    List<Summary> compare(List<Summary> own);

    void markRescued(AccountId account);

    @Override
    default void close() {}
}
