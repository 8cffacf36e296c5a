package io.culver.node.feature.webhook;

import io.culver.model.LoginName;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.RecordJson;
import java.time.Instant;
import java.util.Optional;

/**
 * An event about an account as a whole, about its access, or about a task.
 *
 * @param id the same each time that the event is sent
 * @param number counts the events of one receiver; a gap means that some were lost
 * @param kind {@code account}, {@code access} or {@code task}
 * @param account its name after the change; absent for a task without an account
 * @param detail the address of a forward, or the name of an app password
 */
public record DirectoryEvent(
        String id,
        long number,
        EventKind kind,
        Change change,
        Instant time,
        Optional<LoginName> account,
        Optional<String> accountId,
        Optional<LoginName> formerName,
        Optional<Long> task,
        Optional<String> operation,
        Optional<String> detail) {
    /** The names are stored. */
    public enum Change {
        /** Also if it was undeleted, or was renamed into the receiver's domain. */
        ADDED,
        RENAMED,
        ALIASES,
        DISABLED,
        ENABLED,
        /** Also if it was renamed out of the receiver's domain. */
        DELETED,
        DONE,
        FAILED,
        CANCELLED,
        FORWARD_ADDED,
        APP_PASSWORD_ADDED
    }

    /** What is left of an event that has expired. */
    public record Expired(String id, long number, EventKind kind, Change change, Instant time)
            implements Journal.Remnant {}

    static DirectoryEvent of(Journal.Numbered stored) {
        DirectoryEvent it = RecordJson.readResult(DirectoryEvent.class, stored.entry().text());
        return new DirectoryEvent(
                it.id,
                stored.number(),
                it.kind,
                it.change,
                it.time,
                it.account,
                it.accountId,
                it.formerName,
                it.task,
                it.operation,
                it.detail);
    }
}
