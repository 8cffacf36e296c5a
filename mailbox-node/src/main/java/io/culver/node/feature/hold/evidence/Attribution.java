package io.culver.node.feature.hold.evidence;

import io.culver.mailbox.domain.Change;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.node.feature.past.ChangeAuthor;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.audit.TrailLine;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the people in an account's history, as far as they are in the officer's domains. */
record Attribution(Caller officer, Access access, AccountId account) {
    static final String HISTORY =
            "time,change,kind,folders,messages,detail,by,name,session,credential,address,program";
    static final String ACCESS = "first,last,count,kind,detail,by,name,address";

    /** A line of CSV with the columns of {@link #HISTORY}. */
    byte[] line(AccountHistory.Line it) {
        ChangeAuthor by = ChangeAuthor.shownTo(officer, access, account).apply(it.author());
        return Csv.line(
                it.time(),
                it.seq().value(),
                it.kind(),
                it.mailboxes(),
                it.messages(),
                detail(it),
                by.kind(),
                name(by),
                by.session(),
                by.credential(),
                by.address(),
                by.program());
    }

    /** Such as {@code login password 192.0.2.1 Thunderbird}. */
    String of(Trace.Removal removal) {
        ChangeAuthor by = ChangeAuthor.shownTo(officer, access, account).apply(removal.author());
        String kind = removal.isExpiry() ? "expiry" : TextForms.format(by.kind());
        return Stream.of(Optional.of(kind), name(by), by.credential(), by.address(), by.program())
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private Optional<String> name(ChangeAuthor by) {
        return by.name()
                .map(it -> access.has(officer, it) ? it : Access.HIDDEN)
                .map(LoginName::value)
                .or(by::guestId);
    }

    private String detail(AccountHistory.Line line) {
        if (line.change() instanceof Change.AclChanged it
                && !(it.entry().identifier() instanceof AclIdentifier.Anyone)
                && !access.has(officer, new LoginName(it.entry().identifier().name()))) {
            return Access.HIDDEN + " " + it.entry().rights();
        }
        return line.detail();
    }

    byte[] accessLine(TrailLine it) {
        Optional<String> name =
                it.by()
                        .name()
                        .map(user -> access.has(officer, user) ? user : Access.HIDDEN)
                        .map(LoginName::value);
        return Csv.line(
                it.first(),
                it.last(),
                it.count(),
                it.event().kind(),
                it.event().detail(),
                it.by().role(),
                name,
                it.by().address());
    }
}
