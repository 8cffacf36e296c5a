package io.culver.standalone.operator;

import static io.culver.standalone.operator.Twins.PANEL;
import static io.culver.standalone.operator.Twins.ROOT;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.standalone.operator.Custody.Account;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The steps of those who know of no hold. Each returns whether it has succeeded. */
record CustomerSteps(HoldWorld world) {
    /** Few, so that they are used again. */
    static final List<String> NAMES =
            Stream.of("ada", "bob", "cy").map(it -> it + "@" + Twins.DOMAIN).toList();

    private Twins here() {
        return world.here;
    }

    /** The names of further arguments alternate with their values. */
    boolean call(String caller, String command, Account account, Object... more) {
        Map<String, Object> arguments = new TreeMap<>(Map.of("account", account.name));
        for (int i = 0; i < more.length; i += 2) {
            arguments.put((String) more[i], more[i + 1]);
        }
        return here().call(caller, command, arguments);
    }

    private String freeName() {
        return NAMES.stream()
                .filter(it -> here().held.site.idOf(it).isEmpty())
                .findFirst()
                .orElse(NAMES.getFirst());
    }

    Optional<Account> add() throws IOException {
        String name = freeName();
        if (!here().call(
                        PANEL, "account add", Map.of("account", name, "password", Site.PASSWORD))) {
            return Optional.empty();
        }
        here().each(it -> it.accounts.add(it.site.idOf(name).orElseThrow()));
        var account = new Account(here().held.accounts.getLast(), name);
        here().custody.accounts.put(account.id, account);
        return Optional.of(account);
    }

    boolean deliver(Account account) throws IOException {
        byte[] message = Letters.octets(world.newMail(account));
        here().each(it -> {
            try (var mta = new LmtpClient(it.site.lmtp())) {
                mta.greet();
                String reply = mta.deliver(account.name, message);
                assertTrue(reply.startsWith("250"), reply);
            }
        });
        return true;
    }

    private void append(Account account, String mailbox) throws IOException {
        byte[] message = Letters.octets(world.newMail(account));
        imap(
                account,
                it -> {
                    it.command("CREATE " + mailbox);
                    it.append(mailbox, message).orThrow();
                });
    }

    private void imap(Account account, Consumer<ImapClient> commands) throws IOException {
        here().each(it -> {
            try (ImapClient client = it.site.logIn(account.name)) {
                commands.accept(client);
            }
        });
    }

    /** Expunges the oldest message. A new one makes sure that there is one. */
    boolean expunge(Account account) throws IOException {
        append(account, "INBOX");
        imap(
                account,
                it ->
                        Stream.of("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE")
                                .forEach(line -> it.command(line).orThrow()));
        return true;
    }

    boolean expire(Account account) throws IOException {
        append(account, "Trash");
        boolean isSet = call(PANEL, "account expiry", account, "trash", "1d");
        world.pass(Duration.ofDays(2));
        return isSet && call(PANEL, "account expiry", account, "now", true);
    }

    boolean deleteMailbox(Account account) throws IOException {
        append(account, Letters.FOLDER);
        return call(
                PANEL, "mailbox delete", account, "mailbox", Letters.FOLDER, "withMessages", true);
    }

    boolean setRetention(Account account) {
        int days = world.oneOf(List.of(0, 3, 30));
        account.retention = Duration.ofDays(days);
        return call(PANEL, "account retention", account, "period", days + "d");
    }

    boolean dropPast(Account account) {
        boolean isDone = call(ROOT, "account retention", account, "period", "0d", "now", true);
        if (isDone) {
            account.retention = Duration.ZERO;
        }
        return isDone;
    }

    /** No way may return mail that only a hold has kept. */
    boolean bringBack(Account account) {
        Instant then =
                world.oneOf(List.of(world.beginning, world.clock.instant().minusSeconds(10)));

        List<BooleanSupplier> ways =
                new ArrayList<>(
                        List.of(
                                () -> call(PANEL, "account bring-back", account),
                                () -> call(PANEL, "message undelete", account),
                                () ->
                                        call(
                                                PANEL,
                                                "account restore",
                                                account,
                                                "at",
                                                then.toString()),
                                () ->
                                        call(
                                                PANEL,
                                                "account undo",
                                                account,
                                                "credential",
                                                "password",
                                                "since",
                                                then.toString()),
                                () ->
                                        here().call(
                                                        PANEL,
                                                        "timeline undo",
                                                        it -> lastRow(it, account))));
        Collections.shuffle(ways, world.random);
        return ways.stream().map(BooleanSupplier::getAsBoolean).toList().contains(true);
    }

    private static Map<String, ?> lastRow(Twin twin, Account account) {
        JsonNode timeline = twin.call(PANEL, "timeline show", Map.of("account", account.name));
        return Map.of("account", account.name, "row", timeline.at("/rows/0/id").asString());
    }

    boolean share(Account account) {
        String guest = world.oneOf(here().custody.all(false)).name;
        return here().call(
                                PANEL,
                                "group add",
                                Map.of("group", "staff@" + Twins.DOMAIN, "user", guest))
                && call(
                        PANEL,
                        "mailbox share",
                        account,
                        "mailbox",
                        "INBOX",
                        "with",
                        "$staff@" + Twins.DOMAIN,
                        "rights",
                        "lr");
    }

    boolean rename(Account account) {
        String name = freeName();
        boolean isDone = call(PANEL, "account rename", account, "newName", name);
        if (isDone) {
            account.name = name;
        }
        return isDone;
    }

    boolean delete(Account account) {
        account.deleted = Optional.of(world.clock.instant());
        assertTrue(call(PANEL, "account delete", account));
        return true;
    }

    boolean deleteNow(Account account) {
        here().custody.accounts.remove(account.id);
        assertTrue(call(PANEL, "account delete", account, "now", true));
        return true;
    }

    /** Tries each name, also those whose account is gone. */
    boolean undelete() {
        List<String> back =
                NAMES.stream()
                        .filter(it ->
                                here().held.site.idOf(it).isEmpty()
                                        && here().call(
                                                        PANEL,
                                                        "account undelete",
                                                        Map.of("account", it)))
                        .toList();
        for (String name : back) {
            AccountId id = here().held.site.idOf(name).orElseThrow();
            here().custody.accounts.computeIfAbsent(id, _ -> new Account(id, name)).deleted =
                    Optional.empty();
        }
        return !back.isEmpty();
    }

    /** The customer leaves, and another one gets the domain. */
    boolean removeDomain() throws IOException {
        here().custody.all(false).forEach(this::deleteNow);
        boolean isDone = here().call(ROOT, "domain remove", Map.of("domain", Twins.DOMAIN));
        if (isDone) {
            here().addDomain();
        }
        return isDone;
    }
}
