package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.Operations;
import io.culver.node.api.OperationType;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each operation that changes something is a {@link Step}, or is listed here with the reason why
 * not.
 */
class ModelledOperationsTest {
    /** The reason, and the operations. */
    private static final Map<String, String> NOT_MODELLED =
            Map.of(
                    "concerns logins or callers, and the model has one password and no administrators: AccessMatrixTest, OwnAccountTest",
                    "account app-password add, account app-password revoke, account consent give, account consent withdraw, account demand password, account demand sign-on, console password, account disable, domain suspend, domain resume, account enable, account password, account second-factor, administrator add, administrator remove, administrator renew, console login, console logout, console link, console lock-out, console sso-end, account login-link, support add, support remove, second-factor recovery-codes, limit release, mailbox sender, second-factor begin, second-factor confirm, second-factor remove, session end",
                    "changes where later mail goes, and the model delivers by login name to INBOX: SieveDeliveryTest, RecipientsTest",
                    "absence set, group address add, group address remove, account alias, filter add, filter remove, sieve activate, sieve check, sieve deactivate, sieve delete, sieve delete-global, sieve put, sieve put-global",
                    "commits to the log as clients do, which the simulation of frontend-imap has, with restores to a moment",
                    "account bring-back, account restore, account undo, mailbox create, mailbox delete, mailbox rename, mailbox seen, mailbox use, message undelete, timeline undo",
                    "sets limits and times that the model never reaches: DomainsTest, TrashAndJunkTest",
                    "account expiry, account quota, account retention, domain add, domain recount, domain remove, domain set",
                    "the model has no groups, and one form of names: MoveAccountTest, NameFormCommandTest",
                    "account names, account shared, group add, group remove",
                    "needs an account that follows another server: KeepUidsTest",
                    "account open, account uidls",
                    "needs the history of a standby: StandbyTest",
                    "site erase, site restore, site give-up, site confirm",
                    "changes no mail, number or right",
                    "dialogue start, dialogue stop, event confirm, export, file clear, file delete, receiver remove, receiver renew, receiver test, account person, domain brand, search verify",
                    "runs at the beginning or the end of each seed",
                    "account verify, receiver add");

    @Test
    void noOperationIsForgotten() {
        Set<String> known = new TreeSet<>();
        Stream.of(Step.values()).flatMap(Step::commands).forEach(known::add);
        NOT_MODELLED
                .values()
                .forEach(names ->
                        Stream.of(names.split(", ")).forEach(it -> assertTrue(known.add(it), it)));
        known.remove("backup"); // a command without an operation
        assertEquals(
                Operations.ALL.stream()
                        .filter(it -> !it.description().reads())
                        .map(OperationType::name)
                        .collect(Collectors.toCollection(TreeSet::new)),
                known);
    }
}
