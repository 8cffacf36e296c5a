package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Confirmable;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.model.Secret;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.standby.store.AccessRows;
import io.culver.node.frame.access.AccessSections;
import io.culver.node.frame.access.FormerPassword;
import io.culver.node.frame.access.LoginDemands;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The rows, mail, rights and sessions of a {@link World}, thing by thing, without random values and
 * times.
 */
final class Picture {
    /** The kinds of sections that are not compared. */
    private static final Pattern LEFT_OUT =
            Pattern.compile(
                    String.join(
                            "|",
                            // They record attempts, too. The manual says that a line can be lost.
                            "domain-audit.*|journal-access.*|figure.*|site-passes|site-key.*|task-node",
                            // Indexes and counters whose readers check the row that decides. The
                            // lists below are read through them.
                            "domain-names.*|domain-index|domain-quotas|domain-changes|groups.*|addresses-of.*|names.*|domains",
                            "deleted-(as|in).*|site-notice|people.*|administrator-account|administrators-of.*|receiver-domains.*|receivers-of.*|domain DOMAIN"));

    private static final List<String> LISTS =
            List.of(
                    "domain list",
                    "account list {domain:'a.example'}",
                    "group list",
                    "group list {group:'team@a.example'}",
                    "group address list {group:'team@a.example'}",
                    "administrator list",
                    "support list {domain:'a.example'}",
                    "receiver list",
                    "receiver show {name:'panel', domain:'a.example'}",
                    "account find {text:'king'}",
                    "sieve get-global {place:'before'}",
                    "console: caller show",
                    "intruder: caller show",
                    "token: caller show",
                    "account uidls {account:$ada}");
    private static final Pattern VARYING =
            Pattern.compile(
                    "#\\w{3} \\w{3} \\d\\d [0-9:]{8} \\S+ \\d{4}|\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z|\"(crc32c|size|seconds)\":\"?\\w+\"?,?|[0-9a-f-]{36,}|[\\w+/=-]{40,}|[0-9a-f][0-9a-f-]{11,}|(?<=:)\\d{5}(?=\\\\n)");

    private final World world;
    private final AccountStore store;
    private final Map<String, String> things = new TreeMap<>();

    private Picture(World world) {
        this.world = world;
        store = world.store.accounts();
    }

    static Map<String, String> of(World world) {
        var it = new Picture(world);
        it.addAccounts();
        it.store
                .registry()
                .forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), it::add);
        world.sessions.forEach(
                (name, token) -> it.put("session by " + name, world.isRenewed(token)));
        LISTS.forEach(line -> it.read(line, () -> world.run(world.second, line)));
        it.checkEvidence();
        return it.things;
    }

    /** Whoever has got mail of a legal hold is on its record, and has used up their approval. */
    private void checkEvidence() {
        for (String work : List.of("search", "export")) {
            if (has("row file", "hold-" + work)) {
                assertTrue(has("action ", '"' + work + "ed\""), things::toString);
                assertFalse(has("row matter-requests", "\"state\":\"approved\""), things::toString);
            }
        }
    }

    private boolean has(String kind, String text) {
        return things.entrySet().stream()
                .anyMatch(it ->
                        it.getKey().startsWith(kind)
                                && (it.getKey() + it.getValue()).contains(text));
    }

    /** Things whose names differ only in random values are one, with all their contents. */
    private void put(String thing, Object content) {
        things.merge(
                plain(thing),
                plain(content.toString()),
                (a, b) -> sorted((a + "\n" + b).lines(), "\n"));
    }

    private void read(String thing, Supplier<Object> content) {
        try {
            put(thing, content.get());
        } catch (MailException refusal) {
            put(thing, refusal.error());
        }
    }

    private String plain(String text) {
        return VARYING.matcher(
                        text.replace(world.ada.toString(), "ADA")
                                .replace(world.bob.toString(), "BOB"))
                .replaceAll("*");
    }

    private static String sorted(Stream<?> values, String between) {
        return values.map(Object::toString).sorted().collect(Collectors.joining(between));
    }

    private void add(Registry.Row row) {
        String form = NodeCatalogue.ALL.require(row.section()).form();
        String value = new String(row.value().toArray(), StandardCharsets.UTF_8);
        if (form.equals(CoreSections.DATA_KEY.form())) {
            DataKey key =
                    KeyCodec.decodeKey(new AccountId(UUID.fromString(row.name())), row.value());
            put(
                    "data key of " + row.name(),
                    key.forms().size() + " " + key.unusedSince().isPresent());
        } else if (row.section().equals(KeyRows.CHAIN_SECTION)
                && row.name().equals(KeyRows.CHAIN)) {
            put("row store encryption", KeyCodec.decodeChain(row.value()));
        } else if (form.equals(AccessSections.DEMANDS.form())) {
            addDemands(row);
        } else if (form.startsWith("matter-actions")) {
            // An action is written before its change, so it can be there twice.
            things.put(plain("action " + value), "");
        } else if (form.startsWith("journal-pages")) {
            // Events come at least once.
            World.parse(value).path("entries").forEach(it -> things.put(plain("event " + it), ""));
        } else if (!LEFT_OUT.matcher(form).matches()) {
            put(
                    "row "
                            + (form.matches(".*(XYZ|SLICE|HASH|PART|RECEIVER).*")
                                    ? form
                                    : row.section())
                            + " "
                            + row.name(),
                    value.startsWith("{") ? value : "");
        }
    }

    /** A password is noted before it is replaced, and the note counts only from then on. */
    private void addDemands(Registry.Row row) {
        LoginDemands.Demands demands = AccessRows.demands(Optional.of(row.value()));
        demands.password().ifPresent(it -> put("row demands " + row.name() + " password", it));
        demands.signOn().ifPresent(it -> put("row demands " + row.name() + " sign-on", it));
        List<PasswordHash> present = new ArrayList<>();
        store.directory()
                .forEach(it -> {
                    if (it.account().toString().equals(row.name())) {
                        present.add(it.hash());
                    }
                });
        for (String password : World.PASSWORDS) {
            var given = new NewAccount.Credential.Password(Secret.of(password));
            Predicate<PasswordHash> matches =
                    it -> world.second.core.accounts().passwords().isSame(it, given);
            if (demands.former().stream().map(FormerPassword::hash).anyMatch(matches)
                    && present.stream().noneMatch(matches)) {
                put("row demands " + row.name() + " former " + password, "");
            }
        }
    }

    private void addAccounts() {
        Map<AccountId, String> labels = new HashMap<>(Map.of(world.ada, "ADA", world.bob, "BOB"));
        store.directory()
                .forEach(it ->
                        add(labels.computeIfAbsent(it.account(), _ -> it.login().value()), it));
        store.directory()
                .forEachDeletion(it ->
                        put(
                                it.entry().account() + " deleted",
                                world.accounts().deletion().isRestorable(it)));
        labels.forEach(this::add);
    }

    private void add(String label, DirectoryEntry entry) {
        Passwords passwords = world.second.core.accounts().passwords();
        put(
                label + " names",
                entry.login()
                        + " "
                        + sorted(entry.aliases().stream(), " ")
                        + " "
                        + entry.isDisabled());
        put(
                label + " password",
                World.PASSWORDS.stream()
                        .filter(it -> passwords.verify(entry, Secret.of(it), 0).isPresent())
                        .toList());
        Set<String> differences = new TreeSet<>();
        // Through each node, as one may have kept an outdated state.
        for (CutNode node : world.livingNodes()) {
            try {
                var _ = node.core.mail().owners().owner(entry.account()).current();
            } catch (MailException failure) {
                differences.add(failure.toString());
            }
        }
        World.parse(
                        world.run(
                                world.second,
                                "account verify {account:'%s', content:true}"
                                        .formatted(entry.login())))
                .path("examples")
                .forEach(it -> differences.add(it.toString()));
        put(label + " differences", differences);
    }

    private void add(AccountId account, String label) {
        world.second
                .core
                .accounts()
                .credentials()
                .list(account)
                .forEach(it -> put(label + " credential " + describe(it), ""));
        put(label + " groups", sorted(world.accounts().groups().recorded(account).stream(), " "));
        put(
                label + " retention",
                world.store.retentions().find(account).flatMap(RetentionSetting::period));
        put(label + " expiry", world.store.expiries().find(account).setting());
        Optional<Head> head = world.store.accountLog().head(account);
        put(label + " log", head.map(Head::status));
        if (head.isPresent()) {
            add(
                    account,
                    label,
                    world.second.core.mail().owners().wholeState(account).readAny().state());
        } else {
            // Sort keys go with their messages, and no node caches them.
            put(
                    label + " remains",
                    world.store.snapshots().list(account).size()
                            + world.store.uidls().list(account, 0).size()
                            + world.store
                                    .messages()
                                    .sortKeys(
                                            account,
                                            LongStream.range(1, 20).mapToObj(EmailId::new).toList())
                                    .size());
        }
    }

    private static String describe(ExtraCredential credential) {
        return switch (credential) {
            case ExtraCredential.App it -> it.description().terms().name();
            case ExtraCredential.SecondFactor it ->
                    "factor " + it.seed().size() + " " + it.recoveryCodes().size();
            case ExtraCredential.ScramKeys _, ExtraCredential.ActsForOthers _ -> credential.id();
        };
    }

    private void add(AccountId account, String label, AccountState state) {
        put(label + " settings", new TreeMap<>(state.quotaSettings()));
        put(label + " lives", state.lives().later().size());
        state.subscriptions().forEach(it -> put(label + " subscription " + it, ""));
        add(label, state.annotations().with(Map.of(Confirmations.NAME, Optional.empty())));
        addConfirmations(label, state);
        for (MailboxState it : state.mailboxes()) {
            String mailbox = label + " mailbox " + it.name();
            put(mailbox, it.use() + " " + sorted(it.acl().entries().stream(), " "));
            add(mailbox, it.annotations());
            it.messages().segments().stream()
                    .flatMap(rows -> IntStream.range(0, rows.count()).mapToObj(rows::row))
                    .forEach(row -> put(mailbox + " message " + row.size(), row.flags()));
        }
        // A record without rights shows nothing.
        AclIdentifiers.shares(state)
                .users()
                .forEach(it -> put(label + " found by " + it, store.sharing().find(it, account)));
    }

    /**
     * By their meaning: as they are stored, they have an entry's number, and digests of random ids.
     */
    private void addConfirmations(String label, AccountState state) {
        Confirmations confirmed = Confirmations.of(state);
        if (confirmed.isDisabled()) {
            put(label + " log knows of disabling", "");
        }
        Set<Confirmable> others = new HashSet<>(confirmed.all());
        for (MailboxState mailbox : state.mailboxes()) {
            for (AclEntry entry : mailbox.acl().entries()) {
                if (others.remove(Confirmable.of(mailbox.id(), entry))) {
                    put(
                            label + " confirmed " + mailbox.name() + " " + entry.name(),
                            entry.rights());
                }
            }
        }
        others.forEach(it -> put(label + " confirmed " + it, ""));
    }

    private void add(String holder, Annotations annotations) {
        annotations
                .values()
                .forEach((name, value) ->
                        put(
                                holder + " annotation " + name,
                                new String(value.toArray(), StandardCharsets.UTF_8)));
    }
}
