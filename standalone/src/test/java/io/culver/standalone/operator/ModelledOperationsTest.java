package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.Operations;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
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
public class ModelledOperationsTest {
    /** The reason, and the operations. */
    private static final Map<String, String> NOT_MODELLED =
            Map.of(
                    "concerns logins or callers, and the model has one password and no administrators: AccessMatrixTest, OwnAccountTest",
                    "account app-password add, account app-password revoke, account consent give, account consent withdraw, account demand password, account demand sign-on, console password, account disable, domain suspend, domain resume, account enable, account relink, account password, account second-factor, administrator add, administrator remove, administrator renew, console login, console logout, console link, console sso-end, account login-link, support add, support remove, second-factor recovery-codes, limit release, mailbox sender, mailbox revoke, second-factor begin, second-factor confirm, second-factor remove, session end",
                    "changes where later mail goes, and the model delivers by login name to INBOX: SieveDeliveryTest, RecipientsTest",
                    "absence set, account confirm, group address add, group address remove, account alias, filter add, filter remove, recipient start-waiting, recipient stop-waiting, sieve activate, sieve check, sieve deactivate, sieve delete, sieve delete-global, sieve put, sieve put-global",
                    "commits to the log as clients do, which the simulation of frontend-imap has, with restores to a moment",
                    "mailbox create, mailbox rename, mailbox seen, mailbox use",
                    "sets limits that the model never reaches: DomainsTest",
                    "account quota, domain add, domain recount, domain set",
                    "the model has no groups, and one form of names: MoveAccountTest, NameFormCommandTest",
                    "account names, account shared, group add, group remove, group delete",
                    "needs an account that follows another server: KeepUidsTest",
                    "account uidls",
                    "needs the history of a standby: StandbyTest",
                    "site restore, site give-up, site confirm",
                    "changes no mail, number or right",
                    "account loss-notices, cluster catch-up, cluster forget-key, cluster tune, cluster finalize-upgrade, dialogue start, dialogue stop, encryption recover-key, encryption status, event confirm, export, file clear, file delete, receiver remove, receiver renew, receiver test, account person, domain brand, search verify, account restored-folders",
                    "runs at the beginning or the end of each seed",
                    "account verify, receiver add");

    /** These change what a whole site is or has. The standby's simulation has legal holds, too. */
    private static final String OF_SITES =
            "site (add|follow|pause|resume|reinit|demote|remove|promote|rescue|restore|give-up|confirm)";

    /**
     * Whether it changes something, and no simulation runs it under legal hold. {@code
     * HarmlessOperationsTest} checks that it destroys nothing.
     */
    public static boolean countsAsHarmless(OperationType type) {
        return !type.description().reads()
                && !type.name().matches(OF_SITES)
                && Stream.of(Step.values())
                        .filter(it -> !HoldSimulation.LEFT_OUT.contains(it))
                        .flatMap(Step::commands)
                        .noneMatch(type.name()::equals);
    }

    @Test
    void whatDeletesForGoodIsAStepUnderHold() throws NoSuchMethodException {
        for (OperationType type : Operations.ALL) {
            boolean canDelete =
                    type.record().getMethod("deletesForGood").getDeclaringClass()
                            != Operation.class;
            assertFalse(canDelete && countsAsHarmless(type), type.name());
        }
    }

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
