package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.standalone.http.Intrusion;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Runs two sites by seed. The outcome of each command decides what the model expects. */
final class SimulatedOperator {
    private static final int STEPS = 50;
    private static final int STEPS_AFTER_SWITCH = 8;

    /** Few, so that they are used again. */
    private static final List<String> NAMES =
            List.of(
                    "ada@example.org",
                    "bob@example.org",
                    "cy@example.org",
                    "dee@example.org",
                    "eve@example.org",
                    "fay@example.org");

    private final Desk desk;
    private final Path folder;
    private final List<Site> sites;

    /** The other server, from whose user "old" mail is imported. */
    private final Site old;

    private final List<String> oldMail = new ArrayList<>();
    private final List<Pack> packs = new ArrayList<>();
    private final List<Backup> backups = new ArrayList<>();
    private final Set<Step> succeeded = EnumSet.noneOf(Step.class);
    private final MasterKeyFile masters;
    private int files;

    private record Pack(Path file, Expected account, Map<String, Object> carried) {}

    private record Backup(Site site, Path directory, Map<AccountId, Expected> accounts) {}

    private SimulatedOperator(Desk desk, Path folder) throws IOException {
        this.desk = desk;
        this.folder = folder;
        masters = new MasterKeyFile(folder.resolve("master-keys"));
        // One is encrypted from the start. The other is plain, and perhaps mixed later.
        sites =
                List.of(
                        desk.open(folder.resolve("a"), masters.settings(true, Intrusion.keys())),
                        desk.open(folder.resolve("b"), masters.settings(false, Intrusion.keys())));
        old = desk.open(folder.resolve("old"));
    }

    /** Returns the steps that have succeeded at least once. A failure has the story of the seed. */
    @CanIgnoreReturnValue
    static Set<Step> run(long seed, Path folder) throws IOException {
        try (var desk = new Desk(seed)) {
            try {
                return new SimulatedOperator(desk, folder)
                        .run(seed % 2 == 0 ? Step.SWITCH_SITES : Step.LOSE_SITE);
            } catch (AssertionError | RuntimeException | IOException failure) {
                throw new AssertionError(
                        "seed %s: %s%n%s"
                                .formatted(
                                        seed, failure.getMessage(), String.join("\n", desk.story)),
                        failure);
            }
        }
    }

    private Set<Step> run(Step toStandby) throws IOException {
        old.must("account add old --password=PASSWORD");
        for (Site site : sites) {
            site.must("objects status");
            site.must("receiver add ledger --address=" + desk.ledger.address());
            site.must("account add waiting1 --none");
            site.must("account add waiting2 --none");
            while (site.accounts.isEmpty()) {
                add(site, name());
            }
            assertTrue(pack(site, site.all(false).getFirst()) && backUp(site));
        }
        for (int i = 0; i <= STEPS + STEPS_AFTER_SWITCH; i++) {
            take(i == STEPS ? toStandby : Step.any(desk.random), desk.any(sites).orElseThrow());
        }
        for (Site site : sites) {
            undeleteAll(site);
            site.must("account verify --all --content");
        }
        assertTrue(desk.ledger.events() > 0);
        return succeeded;
    }

    private String name() {
        return desk.any(NAMES).orElseThrow();
    }

    private Path newFile() {
        return folder.resolve("file" + ++files);
    }

    private void take(Step step, Site site) throws IOException {
        Optional<Expected> account = desk.any(site.all(false));
        boolean isDone =
                switch (step) {
                    case ADD -> add(site, name());
                    case UNDELETE ->
                            undelete(
                                    site,
                                    desk.any(site.all(true)).map(Expected::name).orElse(name()));
                    case UNPACK -> unpack(site, desk.any(packs).orElseThrow());
                    case BACK_UP -> backUp(site);
                    case RESTORE -> restore(desk.any(backups).orElseThrow());
                    case DECLARE_ORIGINAL -> declareOriginal(site);
                    case TO_BUCKET -> desk.run(site, "objects move", _ -> {});
                    case FROM_BUCKET -> desk.run(site, "objects return", _ -> {});
                    case KILL -> kill(site);
                    case ENCRYPT -> desk.run(site, masters.nextCommand(site), _ -> {});
                    case SWITCH_SITES, LOSE_SITE ->
                            declareOriginal(site)
                                    && new SiteSwitch(desk, site, masters)
                                            .run(newFile(), step == Step.LOSE_SITE);
                    default -> account.isPresent() && take(step, site, account.get());
                };
        if (isDone) {
            succeeded.add(step);
        }
    }

    private boolean take(Step step, Site site, Expected account) throws IOException {
        return switch (step) {
            case DELIVER -> deliver(site, account);
            case EXPUNGE -> expunge(site, account);
            case RENAME -> rename(site, account, name());
            case DELETE -> delete(site, account);
            case PACK -> pack(site, account);
            case MOVE -> move(site, account);
            case CANCEL -> desk.run(site, "account move --cancel " + account.name(), _ -> {});
            case IMPORT -> importMail(site, account);
            case TASK ->
                    site.acceptsChanges(account.id())
                            && task(site, account); // else it retries for minutes
            case LOCK_OUT -> lockOut(site, account);
            case HAND_NAME_ON -> handNameOn(site, account);
            case SHARE -> share(site, account);
            case ACT_FOR_OTHERS ->
                    desk.run(
                            site,
                            "account acts-for-others " + account.name() + " on",
                            _ ->
                                    site.change(
                                            account.id(),
                                            it ->
                                                    it.with(
                                                            new Expected.Access(
                                                                    it.access().readers(),
                                                                    it.access().isPublic(),
                                                                    true))));
            case INDEX -> desk.run(site, "search rebuild " + account.name(), _ -> {});
            default -> throw new IllegalArgumentException(step.name());
        };
    }

    private boolean deliver(Site site, Expected account) throws IOException {
        String word = desk.newWord();
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            String reply = mta.deliver(account.name(), Site.message(word));
            desk.story.add("%s: %s is sent %s -> %s".formatted(site, account.name(), word, reply));
            if (reply.startsWith("250")) {
                site.change(account.id(), it -> it.with(mail -> mail.with(Set.of(word))));
            }
            desk.inspect(site);
            return reply.startsWith("250");
        }
    }

    private boolean expunge(Site site, Expected account) throws IOException {
        try (ImapClient client = site.logIn(account.name())) {
            client.command("SELECT INBOX").orThrow();
            Map<String, String> words = Inspection.words(client);
            Optional<String> word = desk.any(List.copyOf(words.values()));
            words.values().removeIf(it -> !word.equals(Optional.of(it)));
            if (word.isEmpty()
                    || !client.command("UID MOVE " + String.join(",", words.keySet()) + " Trash")
                            .status()
                            .startsWith("OK")) {
                return false;
            }
            desk.story.add("%s: %s removes %s".formatted(site, account.name(), word.get()));
            site.change(account.id(), it -> it.with(mail -> mail.without(word.get())));
        }
        desk.inspect(site);
        return true;
    }

    private boolean add(Site site, String name) throws IOException {
        return desk.run(
                site,
                "account add %s --password=PASSWORD".formatted(name),
                _ -> {
                    site.must("account person %s Person%s".formatted(name, desk.story.size()));
                    site.must("account app-password add " + name + " phone");
                    AccountId id = site.idOf(name).orElseThrow();
                    site.accounts.put(
                            id,
                            new Expected(
                                    id, name, false, Expected.Mail.NONE, Expected.Access.NONE));
                });
    }

    private boolean lockOut(Site site, Expected account) throws IOException {
        Expected accomplice = desk.any(site.all(false)).orElseThrow();
        if (accomplice.equals(account)
                || !site.acceptsChanges(account.id())
                || site.server().http().isEmpty()) {
            return false;
        }
        desk.story.add("%s: %s locks an intruder out".formatted(site, account.name()));
        Intrusion.happens(site.server(), account.name(), accomplice.name(), desk.random);
        site.change(account.id(), Expected::unshared);
        assertTrue(deliver(site, account), "a forward of the intruder still runs");
        return true;
    }

    /** The inspections find any mail of the former holder, and any that was shared with them. */
    private boolean handNameOn(Site site, Expected former) throws IOException {
        return delete(site, former)
                && add(site, former.name())
                && desk.run(site, "account bring-back " + former.name(), _ -> {});
    }

    private boolean rename(Site site, Expected account, String name) throws IOException {
        return desk.run(
                site,
                "account rename %s %s".formatted(account.name(), name),
                _ -> site.change(account.id(), it -> it.named(name)));
    }

    private boolean delete(Site site, Expected account) throws IOException {
        return desk.random.nextInt(3) == 0
                ? desk.run(
                        site,
                        "account delete --now " + account.name(),
                        _ -> site.accounts.remove(account.id()))
                : desk.run(
                        site,
                        "account delete " + account.name(),
                        _ -> site.change(account.id(), it -> it.deleted(true)));
    }

    private boolean undelete(Site site, String name) throws IOException {
        boolean isPossible =
                site.idOf(name).isEmpty()
                        && site.all(true).stream().anyMatch(it -> it.name().equals(name));
        boolean isDone =
                desk.run(
                        site,
                        "account undelete " + name,
                        _ -> site.change(site.idOf(name).orElseThrow(), it -> it.deleted(false)));
        assertEquals(
                isPossible,
                isDone,
                "a deleted account is lost, or one has returned that was deleted for good");
        return isDone;
    }

    private void undeleteAll(Site site) throws IOException {
        while (!site.all(true).isEmpty()) {
            String name = site.all(true).getFirst().name();
            for (Expected holder :
                    site.all(false).stream().filter(it -> it.name().equals(name)).toList()) {
                assertTrue(rename(site, holder, desk.newWord() + "@example.org"));
            }
            var _ = undelete(site, name);
        }
    }

    private boolean pack(Site site, Expected account) throws IOException {
        Path file = newFile();
        return desk.run(
                site,
                "account pack %s %s".formatted(account.name(), file),
                before -> {
                    Expected packed = Objects.requireNonNull(before.get(account.id()));
                    packs.add(new Pack(file, packed, site.carried(account.name())));
                });
    }

    private boolean unpack(Site site, Pack pack) throws IOException {
        Expected present = site.accounts.get(pack.account().id());
        if (present != null && !present.isDeleted() && desk.random.nextInt(4) > 0) {
            var _ = delete(site, present);
        }
        boolean replaces = desk.random.nextBoolean();
        boolean isCut = desk.random.nextInt(4) == 0;
        byte[] whole = Files.readAllBytes(pack.file());
        Path file =
                isCut
                        ? Files.write(
                                newFile(),
                                Arrays.copyOf(whole, whole.length - desk.random.nextInt(1, 200)))
                        : pack.file();
        return desk.run(
                site,
                "account unpack --as-packed " + file + (replaces ? " --replace" : ""),
                _ -> {
                    assertFalse(isCut, "a file that is cut short was unpacked");
                    assertEquals(pack.carried(), site.carried(pack.account().name()));
                    arrive(site, pack.account(), replaces);
                });
    }

    /**
     * Only an option gives up the mail of the account as it was deleted there, unless the arriving
     * one has expunged it.
     */
    private static void arrive(Site site, Expected account, boolean replaces) {
        Expected deleted = site.accounts.get(account.id());
        Set<String> kept =
                deleted == null || replaces
                        ? Set.of()
                        : deleted.mail().certain().minusAll(account.mail().expunged());
        site.accounts.put(account.id(), account.arrived().with(mail -> mail.with(kept)));
    }

    private boolean move(Site site, Expected account) throws IOException {
        Site target = sites.get(1 - sites.indexOf(site));
        boolean replaces = desk.random.nextBoolean();
        return desk.run(
                        site,
                        "account move %s --to=%s%s"
                                .formatted(
                                        account.name(),
                                        target.data(),
                                        replaces ? " --replace" : ""),
                        _ -> {
                            if (target.all(false).stream()
                                    .noneMatch(it -> it.id().equals(account.id()))) {
                                assertEquals(
                                        site.carried(account.name()),
                                        target.carried(account.name()));
                                arrive(
                                        target,
                                        Objects.requireNonNull(site.accounts.get(account.id())),
                                        replaces);
                            }
                        })
                && (desk.random.nextBoolean() || delete(site, account));
    }

    private boolean backUp(Site site) throws IOException {
        // Alone in its directory: the model expects a restore to find no later backup.
        Path directory = newFile().resolve("backup");
        return desk.run(
                site,
                "backup " + directory,
                before -> backups.add(new Backup(site, directory, before)));
    }

    private boolean restore(Backup backup) throws IOException {
        Site site = backup.site();
        desk.story.add("%s: restores %s".formatted(site, backup.directory()));
        site.restore(backup.directory());
        site.must("cluster adopt --rehearsal");
        site.accounts.clear();
        site.accounts.putAll(backup.accounts());
        desk.inspect(site);
        return desk.random.nextBoolean() || declareOriginal(site);
    }

    /** Accounts that were moved away refuse the resync, which renews the others all the same. */
    private boolean declareOriginal(Site site) throws IOException {
        String command = desk.story.size() % 2 == 0 ? "account resync --all" : "cluster adopt";
        desk.story.add("%s: %s -> %s".formatted(site, command, site.run(command)));
        desk.inspect(site);
        return desk.run(site, "objects adopt", _ -> {});
    }

    private boolean kill(Site site) throws IOException {
        desk.story.add(site + ": is killed");
        desk.ledger.setAway(true);
        site.kill();
        desk.ledger.setAway(false);
        desk.inspect(site);
        return true;
    }

    static String importing(int port, String account) {
        return "import --from=imap://127.0.0.1:%s --insecure-plaintext --user=old --password=PASSWORD --account=%s"
                .formatted(port, account);
    }

    private boolean importMail(Site site, Expected account) throws IOException {
        oldMail.add(desk.newWord());
        try (ImapClient client = old.logIn("old")) {
            client.append("INBOX", Site.message(oldMail.getLast())).orThrow();
        }
        return desk.run(
                site,
                importing(old.imap().getPort(), account.name()),
                _ ->
                        site.change(
                                account.id(),
                                it ->
                                        it.with(mail ->
                                                mail.perhaps(oldMail)
                                                        .with(
                                                                oldMail.stream()
                                                                        .filter(word ->
                                                                                !mail.expunged()
                                                                                        .contains(
                                                                                                word))
                                                                        .toList()))));
    }

    /**
     * Two imports from a server that never answers make the task wait, while other things happen.
     */
    private boolean task(Site site, Expected account) throws IOException {
        String word = desk.newWord();
        String task;
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<String> ahead =
                    List.of(
                            site.must(
                                    importing(silent.getLocalPort(), "waiting1") + " --background"),
                            site.must(
                                    importing(silent.getLocalPort(), "waiting2")
                                            + " --background"));
            task =
                    site.must(
                            "import --background --account=%s %s"
                                    .formatted(
                                            account.name(),
                                            Files.write(newFile(), Site.message(word))));
            desk.story.add(
                    "%s: task %s imports %s for %s".formatted(site, task, word, account.name()));
            site.change(account.id(), it -> it.with(mail -> mail.perhaps(Set.of(word))));
            if (desk.random.nextBoolean() && rename(site, account, name())) {
                var _ = add(site, account.name());
            }
            take(desk.any(Step.MEANWHILE).orElseThrow(), site);
            assertFalse(
                    site.run("task show " + task).output().contains("state: done"),
                    "it has not waited");
            ahead.forEach(it -> site.must("task cancel " + it));
        }
        Site.Ended ended = site.run("task wait " + task);
        desk.story.add("%s: task %s -> %s".formatted(site, task, ended));
        assertFalse(
                ended.output().matches("(?s).*state: (waiting|running).*"),
                () -> site.must("task list"));
        if (ended.exit() == 0) {
            site.change(account.id(), it -> it.with(mail -> mail.with(Set.of(word))));
        }
        desk.inspect(site);
        return ended.exit() == 0;
    }

    private boolean share(Site site, Expected account) throws IOException {
        Expected other = desk.any(site.all(false)).orElseThrow();
        boolean isPublic = other.id().equals(account.id());
        return desk.run(
                site,
                "mailbox share %s INBOX --rights=lr --with=%s"
                        .formatted(account.name(), isPublic ? "anyone" : other.name()),
                _ ->
                        site.change(
                                account.id(),
                                it ->
                                        it.with(
                                                new Expected.Access(
                                                        it.access().readers().plus(other.id()),
                                                        isPublic || it.access().isPublic(),
                                                        it.access().actsForOthers()))));
    }
}
