package io.culver.node.feature.hold.evidence;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.LoginClient;
import io.culver.model.login.PastLogins;
import io.culver.node.admin.listing.People;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.past.UndeliveredMail;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.audit.TrailRows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Adds one account to a dossier. */
record AccountScan(
        Evidence.Sources sources,
        Order order,
        Custodian custodian,
        Dossier dossier,
        Runnable step) {
    void run() {
        Findings before = dossier.tally().progress();
        Optional<Head> head = sources.store().accountLog().head(custodian.id());
        head.ifPresentOrElse(this::addLog, () -> addGap(Gap.Reason.LOG_MISSING));
        if (custodian.hold().filter(Hold::late).isPresent()) {
            addGap(Gap.Reason.LATE);
        }
        if (custodian.successors(sources.directory(), sources.registry()).stream()
                        .anyMatch(this::isLeftOut)
                || earlierSuccessors().anyMatch(this::isLeftOut)) {
            addGap(Gap.Reason.READDRESSED);
        }
        if (order.isForked(custodian)) {
            addGap(Gap.Reason.FORKED);
        }
        if (order.isExport()) {
            addLogins();
        }
        dossier.addAccount(
                custodian,
                head.map(AccountScan::state).orElse("missing"),
                head.map(Head::seq),
                before,
                identity());
    }

    /** Who the account is and was, without addresses beyond the officer's domains. */
    private HoldStore.Member identity() {
        Set<LoginName> present =
                sources.directory()
                        .findQuickly(custodian.login())
                        .filter(it -> it.account().equals(custodian.id()))
                        .or(() ->
                                sources.directory()
                                        .findDeletion(custodian.id())
                                        .map(Deletion::entry))
                        .map(DirectoryEntry::names)
                        .orElse(Set.of());
        HoldStore.Member all =
                custodian
                        .recorded(sources.registry())
                        .orElseGet(() -> new HoldStore.Member(custodian.login(), false))
                        .knownAs(present, People.nameIn(sources.registry(), custodian.id()));
        List<LoginName> shown =
                all.names().stream()
                        .filter(it -> sources.access().has(order.officer(), it))
                        .toList();
        return new HoldStore.Member(all.login(), false, shown, all.people(), false, List.of());
    }

    private void addLog(Head head) {
        if (head.status() == Head.Status.MOVING || (head.isClosed() && wasMoved())) {
            addGap(Gap.Reason.MOVED);
        }
        // An older past would show the officer of a domain that another hold has kept it.
        Instant from = order.officer().hasAllDomains() ? Instant.MIN : custodian.keptFrom();
        var past =
                new WholePast(
                        sources.owners().shipped(custodian.id()),
                        from,
                        head.seq(),
                        sources.groups(),
                        step);
        var names = new Attribution(order.officer(), sources.access(), custodian.id());
        var messages = new MessageScan(sources.store(), order, custodian, names, dossier, step);
        past.traces(EvidenceLimits.TRACES, messages::scan);
        if (order.isExport()) {
            dossier.addFile(
                    Dossier.directory(custodian) + "/history.csv",
                    out -> writeHistory(past, names, out));
        }
        addUndelivered(from);
        if (order.isExport()) {
            addAccess(from, names);
        }
        if (past.isDamaged()) {
            addGap(Gap.Reason.LOG_DAMAGED);
        }
    }

    /**
     * Words cannot be compared with mail that is gone, so with them its subjects are beyond the
     * approval.
     */
    private void addUndelivered(Instant from) {
        List<byte[]> lines =
                UndeliveredMail.stored(sources.registry(), custodian.id())
                        .filter(it ->
                                !it.time().isBefore(from) && order.query().includes(it.time()))
                        .map(AccountScan::undeliveredLine)
                        .toList();
        if (!lines.isEmpty()) {
            addGap(Gap.Reason.NOT_STORED);
        }
        if (order.isExport() && !order.query().hasWords()) {
            addIfAny("undelivered.csv", "time,reason,from,subject,message_id", lines);
        }
    }

    private void writeHistory(WholePast past, Attribution names, Consumer<byte[]> out) {
        out.accept(Csv.header(Attribution.HISTORY));
        past.history(it -> {
            if (isApproved(it.time(), it.time())) {
                out.accept(names.line(it));
            }
        });
    }

    /**
     * Whether a record of this period may be exported. Words and addresses approve only messages.
     */
    private boolean isApproved(Instant first, Instant last) {
        return !order.query().hasWords() && order.query().overlaps(first, last);
    }

    private static byte[] undeliveredLine(UndeliveredMail.Attempt it) {
        return Csv.line(
                it.time(),
                it.reason(),
                it.from().map(PrivateText::value),
                it.subject().map(PrivateText::value),
                it.messageId().map(PrivateText::value));
    }

    private void addAccess(Instant from, Attribution names) {
        addIfAny(
                "access.csv",
                Attribution.ACCESS,
                TrailRows.shownSince(from, sources.registry(), custodian.id())
                        .filter(it -> isApproved(it.first(), it.last()))
                        .map(names::accessLine)
                        .toList());
    }

    private void addIfAny(String file, String header, List<byte[]> lines) {
        if (!lines.isEmpty()) {
            dossier.addFile(
                    Dossier.directory(custodian) + "/" + file,
                    Stream.concat(Stream.of(Csv.header(header)), lines.stream())::forEach);
        }
    }

    /** They got mail for an address of this account, also if they have given it up since. */
    private Stream<AccountId> earlierSuccessors() {
        return custodian.recorded(sources.registry()).stream()
                .flatMap(it -> it.successors().stream())
                .map(it -> new AccountId(UUID.fromString(it)));
    }

    private boolean isLeftOut(AccountId account) {
        return order.custodians().stream().noneMatch(it -> it.id().equals(account));
    }

    private boolean wasMoved() {
        AccountId id = custodian.id();
        return sources.registry().find(CoreSections.MOVED.of(id).text(), id.toString()).isPresent();
    }

    private void addLogins() {
        List<byte[]> lines = new ArrayList<>();
        lines.add(
                Csv.header(
                        "first,last,count,failure,credential,address,mechanism,sending,tls,program"));
        try {
            sources.logins().list(custodian.id()).reversed().stream()
                    // Repeated logins are written up to a day later.
                    .filter(it -> isApproved(it.first(), it.last().plus(Duration.ofDays(1))))
                    .forEach(it -> lines.add(line(it)));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            addGap(Gap.Reason.LOGINS_DAMAGED);
            return;
        }
        dossier.addFile(Dossier.directory(custodian) + "/logins.csv", lines::forEach);
    }

    private static byte[] line(PastLogins it) {
        LoginClient client = it.client();
        return Csv.line(
                it.first(),
                it.last(),
                it.count(),
                it.failure(),
                it.credential(),
                client.address().getHostAddress(),
                client.mechanism(),
                client.isSending(),
                client.tls(),
                client.program());
    }

    private void addGap(Gap.Reason reason) {
        dossier.addGap(custodian, Optional.empty(), reason);
    }

    private static String state(Head head) {
        return switch (head.status()) {
            case OPEN -> "open";
            case FROZEN -> "damaged";
            case CLOSED -> "deleted";
            case MOVING -> "moved";
            case FOLLOWING -> "arriving";
        };
    }
}
