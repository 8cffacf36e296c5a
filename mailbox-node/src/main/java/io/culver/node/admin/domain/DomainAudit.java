package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.Registry;
import io.culver.model.AclIdentifier;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Optionals;
import io.culver.model.time.Clocks;
import io.culver.node.admin.mailbox.ShareMailbox;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.Journal;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TextForms;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The latest changes that administrators and the operator have made in each domain that was added.
 */
public record DomainAudit(Registry registry, HostedDomains domains, Clock clock) {
    private static final Logger log = LoggerFactory.getLogger(DomainAudit.class);

    /** 10,000 lines. */
    private static final int PAGES = 400;

    /** Lines name people, who may have been erased since. */
    private static final Duration KEPT = Duration.ofDays(90);

    private static final int DOMAINS_AT_ONCE = 200;

    /** Calls that change nothing of interest. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("(preview|find|list|show)-.*|confirm-events");

    /**
     * One call.
     *
     * @param action as in the audit log
     * @param by absent for the operator
     * @param other the new name, alias, or appointed user
     * @param error absent if it succeeded, or its task was started
     * @param operation such as {@code mailbox share}; absent before 0.5, as is all that follows
     * @param share whose rights were set
     */
    public record Line(
            Instant time,
            String action,
            Optional<LoginName> by,
            Optional<LoginName> account,
            Optional<LoginName> other,
            Optional<GroupName> group,
            Optional<MailError> error,
            Optional<String> operation,
            List<AuditValue> values,
            Optional<SharedWith> share) {
        private Line withoutValues() {
            return new Line(
                    time,
                    action,
                    by,
                    account,
                    other,
                    group,
                    error,
                    operation,
                    List.of(),
                    Optional.empty());
        }
    }

    /**
     * The other side of a share.
     *
     * @param name of a user, or of a group with its {@code $}; absent for anyone
     * @param negative whether the rights are denied
     */
    public record SharedWith(Optional<LoginName> name, boolean negative) {
        private static Optional<SharedWith> of(Operation<?, ?> operation) {
            if (!(operation instanceof ShareMailbox share)) {
                return Optional.empty();
            }
            Optional<LoginName> name =
                    Optional.of(share.with().name())
                            .filter(it -> !it.value().equals(AclIdentifier.ANYONE));
            return Optional.of(new SharedWith(name, share.with().isNegative()));
        }
    }

    /** What is left of a line that has expired. */
    public record Expired(Instant time, String action) implements Journal.Remnant {}

    /** Does not fail: the audit log has the call anyway. */
    public void record(Operation<?, ?> operation, Caller caller, Optional<MailError> error) {
        Description description = OperationType.of(operation).description();
        Audit audit = operation.audit();
        if (description.reads()
                || description.right() == Right.LOGIN
                || mayRevealHold(operation, error)
                || !caller.isAdministrator()
                || LEFT_OUT.matcher(audit.action()).matches()) {
            return;
        }
        var line =
                new Line(
                        clock.instant().truncatedTo(ChronoUnit.MILLIS),
                        audit.action(),
                        caller.name(),
                        name(audit.account()).filter(it -> !it.value().startsWith("@")),
                        name(audit.newName()),
                        name(audit.group()).map(it -> new GroupName(it.value())),
                        error,
                        Optional.of(description.name()),
                        AuditValue.allOf(operation),
                        SharedWith.of(operation));
        Stream<DomainName> named =
                Field.valuesOf(operation, "domain").stream()
                        .map(it -> new DomainName(TextForms.format(it)));
        try {
            Stream.concat(
                            named,
                            Stream.of(line.account, line.other, name(audit.group()))
                                    .flatMap(it -> it.flatMap(domains::domainOf).stream()))
                    .distinct()
                    .filter(it -> caller.has(it) && domains.find(it).isPresent())
                    .forEach(it -> append(line, it));
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("reason", failure.getMessage())
                    .log("Call is missing from the lines of its domain; the audit log has it");
        }
    }

    /** A legal hold refuses some erasures and moves. Customers must not read of that. */
    private static boolean mayRevealHold(Operation<?, ?> operation, Optional<MailError> error) {
        return OperationType.of(operation).description().right() == Right.HOLDS
                || (error.equals(Optional.of(MailError.CANNOT))
                        && (operation.deletesForGood() || operation.carriesHolds()));
    }

    /** An alias in this domain may stand for an account of another one, whose values stay there. */
    private void append(Line line, DomainName domain) {
        boolean isForeign =
                !line.values.isEmpty()
                        && line.account
                                .flatMap(domains.directory()::findQuickly)
                                .filter(it ->
                                        !domains.domainOf(it.login()).equals(Optional.of(domain)))
                                .isPresent();
        journal(domain)
                .append(new RawJson(RecordJson.write(isForeign ? line.withoutValues() : line)));
    }

    /** Absent for a text that is no login name, such as that of a receiver. */
    private static Optional<LoginName> name(String text) {
        return text.isEmpty() ? Optional.empty() : Optionals.ifValid(() -> new LoginName(text));
    }

    /** Deletes the old lines of all domains, and calls {@code between} before each domain. */
    public void expireAll(Runnable between) {
        List<DomainName> some = domains.names("", DOMAINS_AT_ONCE);
        while (!some.isEmpty()) {
            for (DomainName domain : some) {
                between.run();
                expire(domain);
            }
            some = domains.names(some.getLast().value(), DOMAINS_AT_ONCE);
        }
    }

    private void expire(DomainName domain) {
        try {
            journal(domain).expire(Clocks.steady(clock).ago(KEPT), Expired.class);
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("domain", domain)
                    .addKeyValue("reason", failure.getMessage())
                    .log("Old audit lines not deleted; the next round retries");
        }
    }

    Journal journal(DomainName domain) {
        return new Journal(
                new Table<>(registry, DomainSections.AUDIT.at(domain), Journal.Page.class), PAGES);
    }
}
