package io.culver.node.admin.earlier;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.admin.account.KeepUidls;
import io.culver.node.admin.expiry.ChangeExpiry;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.bucket.ReturnObjects;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationDispatcher;
import io.culver.node.frame.api.Pages;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The results that command lines without the header {@code culver-results} expect. They cannot read
 * pages, and five results had other fields.
 */
public final class EarlierResults {
    /** Of {@code group list}. */
    public record Names(List<String> names) {}

    /** Of {@code account expiry}. */
    public record Expiry(
            String trash,
            boolean ownTrash,
            String junk,
            boolean ownJunk,
            Optional<Long> expunged) {}

    /** Of {@code account uidls}. */
    public record Uidls(int kept, List<String> listed) {}

    /** Of {@code objects move}. */
    public record Moved(
            long written,
            long checked,
            long freed,
            long skipped,
            Optional<Instant> waitsUntil,
            Optional<String> keepsRows,
            boolean isDone) {}

    /** Of {@code objects return}. */
    public record Returned(
            long returned, long skipped, Optional<Instant> waitsUntil, boolean isDone) {}

    private EarlierResults() {}

    /** Runs an operation, and converts its progress and its result. */
    public static Record run(
            Operation<?, ?> operation,
            OperationDispatcher dispatcher,
            Caller caller,
            Consumer<Record> progress) {
        if (operation instanceof ListGroups list) {
            ListGroups.Page all = Pages.joined(list, it -> dispatcher.run(it, caller));
            return new Names(
                    Stream.concat(
                                    all.groups().stream().map(GroupName::value),
                                    all.users().stream().map(LoginName::value))
                            .toList());
        }
        return of(
                dispatcher.run(
                        operation, caller, Continuation.NONE, it -> progress.accept(of(it))));
    }

    private static Record of(Record result) {
        return switch (result) {
            case ChangeExpiry.Expiry(var trash, var junk, var expunged) ->
                    new Expiry(text(trash), trash.own(), text(junk), junk.own(), expunged);
            case KeepUidls.Result(int kept, var listed) ->
                    new Uidls(kept, listed.stream().map(it -> it.uid() + "=" + it.uidl()).toList());
            case MoveObjects.Moved it ->
                    new Moved(
                            it.written(),
                            it.checked(),
                            it.freed(),
                            it.skipped(),
                            it.waitsUntil(),
                            it.keepsRows(),
                            it.ended());
            case ReturnObjects.Returned it ->
                    new Returned(it.returned(), it.skipped(), it.waitsUntil(), it.ended());
            default -> result;
        };
    }

    private static String text(ChangeExpiry.Period period) {
        return new ExpiryPeriod(period.days().orElse(0)).toString();
    }
}
