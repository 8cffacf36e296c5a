package io.culver.node.feature.hold.store;

import io.culver.model.AccountId;
import io.culver.node.frame.api.StoredFile;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One line of a matter's record.
 *
 * @param by the officer; absent for what no officer did
 * @param accounts their ids
 * @param request its number
 * @param arguments of a request: its purpose, and JSON
 * @param file that an export has stored
 */
public record MatterAction(
        Instant time,
        Kind kind,
        Optional<String> by,
        List<String> accounts,
        Optional<Long> request,
        Optional<String> arguments,
        Optional<StoredFile> file) {
    public enum Kind {
        PLACED,
        ARRIVED,

        /** A rescue has left a history of the account at the former primary. */
        FORKED,
        REQUESTED,
        APPROVED,
        WITHDRAWN,
        SEARCHED,
        EXPORTED,
        RESUMED,
        FINISHED,
        RELEASED,
        RELEASE_CANCELLED,
        ENDED,
        ACCOUNT_DELETED,
        ACCOUNT_UNDELETED
    }

    public static MatterAction of(Instant time, Kind kind, List<AccountId> accounts) {
        return new MatterAction(
                time,
                kind,
                Optional.empty(),
                accounts.stream().map(AccountId::toString).toList(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public MatterAction doneBy(String officer) {
        return new MatterAction(
                time, kind, Optional.of(officer), accounts, request, arguments, file);
    }

    /** Without all that could name the people of these accounts. Search words can name anybody. */
    MatterAction without(Set<String> ended) {
        return new MatterAction(
                time,
                kind,
                by,
                accounts.stream().filter(it -> !ended.contains(it)).toList(),
                request,
                Optional.empty(),
                Optional.empty());
    }
}
