package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.standalone.operator.Custody.Account;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The operator's steps in a {@link HoldSimulation}. Each returns whether it has succeeded. A hold
 * may refuse them.
 */
final class OperatorSteps {
    private final HoldWorld world;
    private final CustomerSteps customer;
    private final Officers officers;
    private final List<Copy> packs = new ArrayList<>();
    private final Map<Twins, Copy> backups = new HashMap<>();

    /** A pack or a backup. */
    private record Copy(Path path, Custody custody, Map<Twin, Map<String, String>> tokens) {
        Path of(Twin twin) {
            return Path.of(path + "-" + twin.site);
        }

        /** Alone in its directory: the model expects a restore to find no later backup. */
        Path backupOf(Twin twin) {
            return of(twin).resolve("backup");
        }
    }

    OperatorSteps(HoldWorld world, Officers officers) {
        this.world = world;
        this.officers = officers;
        customer = new CustomerSteps(world);
    }

    private Twins here() {
        return world.here;
    }

    boolean run(String command) {
        return here().operate(_ -> command);
    }

    private Copy copy(Predicate<AccountId> accounts) {
        Twins twins = here();
        return new Copy(
                world.newFile(),
                twins.custody.copy(accounts),
                Map.of(
                        twins.held,
                        Map.copyOf(twins.held.tokens),
                        twins.free,
                        Map.copyOf(twins.free.tokens)));
    }

    boolean pack(Account account) {
        Copy pack = copy(account.id::equals);
        return here().operate(it -> "account pack %s %s".formatted(account.name, pack.of(it)))
                && packs.add(pack);
    }

    /** Replaces an account by an older state of it. */
    boolean unpack() throws IOException {
        if (packs.isEmpty()) {
            return false;
        }
        Copy pack = world.oneOf(packs);
        Account packed = pack.custody.all(false).getFirst();
        here().custody.all(false).stream()
                .filter(it -> it.id.equals(packed.id) || it.name.equals(packed.name))
                .forEach(customer::delete);
        boolean isDone =
                here().operate(it -> "account unpack --replace --as-packed " + pack.of(it));
        if (isDone) {
            arrive(pack.custody);
        }
        return isDone;
    }

    private void arrive(Custody arriving) throws IOException {
        here().custody.accept(arriving);
        String name = arriving.all(false).getFirst().name;
        here().each(it -> it.accounts.add(it.site.idOf(name).orElseThrow()));
    }

    /** The next steps are taken where the account has gone. */
    boolean move(Account account) throws IOException {
        Twins target = world.elsewhere();
        if (target.held.site.idOf(account.name).isPresent()
                || !here().operate(it ->
                        "account move %s --replace --to=%s"
                                .formatted(account.name, target.like(it).site.data()))) {
            return false;
        }
        Custody moved = here().custody.copy(account.id::equals);
        var _ = customer.deleteNow(account);
        world.here = target;
        arrive(moved);
        return true;
    }

    /** A hold refuses the operator. Another administrator must not notice it. */
    boolean erase(Account account) {
        if (here().held.core().mail().owners().guard().isPaused()) {
            world.pass(Duration.ofDays(8)); // until then, only the operator may erase
        }
        int number = here().held.accounts.indexOf(account.id);
        Function<Twin, String> id = it -> it.accounts.get(number).toString();
        var _ = customer.delete(account);
        boolean isDone =
                here().operate(it -> "site erase %s --id=%s".formatted(account.name, id.apply(it)))
                        || here().call(
                                        Twins.ROOT,
                                        "site erase",
                                        it -> Map.of("account", account.name, "id", id.apply(it)));
        if (isDone) {
            here().custody.accounts.remove(account.id);
        }
        return isDone;
    }

    boolean backUp() {
        Copy backup = copy(_ -> true);
        backups.put(here(), backup);
        return here().operate(it -> "backup " + backup.backupOf(it));
    }

    /**
     * The copy is adopted late, and the holds that it lacks are placed again on the last day. They
     * still owe what the backup has.
     */
    boolean restore() throws IOException {
        assertTrue(backups.containsKey(here()) || backUp());
        Copy backup = Objects.requireNonNull(backups.get(here()));
        Custody custody = here().custody;
        List<Custody.Duty> before = List.copyOf(custody.duties);
        here().each(twin -> twin.restartBy(it -> it.site.restore(backup.backupOf(it))));
        backup.tokens.forEach((twin, tokens) -> {
            twin.tokens.clear();
            twin.tokens.putAll(tokens);
        });
        custody.accounts.clear();
        custody.duties.clear();
        custody.accept(backup.custody);
        assertTrue(run("cluster adopt --rehearsal"));
        world.pass(Duration.ofDays(20));
        assertTrue(run("cluster adopt") && run("objects adopt"));
        world.pass(Duration.ofDays(6));
        for (Custody.Duty duty : before) {
            Account account = custody.accounts.get(duty.account());
            if (account != null
                    && !backup.custody.matters().contains(duty.matter())
                    && officers.hold(account)) {
                custody.duties.getLast().owed().retainAll(duty.owed());
            }
        }
        return true;
    }

    boolean kill() throws IOException {
        here().each(twin -> twin.restartBy(it -> it.site.kill()));
        return true;
    }

    boolean rotateKey() throws IOException {
        backups.remove(here()); // it needs the old key
        here().rotateMasterKey(world.clock);
        here().rotateKey();
        return true;
    }

    /**
     * An order arrives between two imports from another server, of which the second deletes a
     * message.
     */
    boolean importTwice(Account account, String option) throws IOException {
        try (var old = new Site(world.newFile(), world.clock, "site.port=")) {
            old.must("account add old --password=PASSWORD");
            String command =
                    SimulatedOperator.importing(old.imap().getPort(), account.name) + " " + option;
            try (ImapClient client = old.logIn("old")) {
                client.append("INBOX", Letters.octets(world.newMail(account))).orThrow();
                assertTrue(run(command));
                var _ = officers.hold(account);
                Stream.of("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE")
                        .forEach(it -> client.command(it).orThrow());
            }
            assertTrue(run(command), "a hold stops an import");
            return !option.equals("--keep-uids") || run("account open " + account.name);
        }
    }

    boolean follow() throws IOException {
        Optional<Account> account = customer.add();
        if (account.isPresent()) {
            assertTrue(importTwice(account.get(), "--keep-uids"));
            account.get().restorable.clear(); // its past begins at the opening
        }
        return account.isPresent();
    }
}
