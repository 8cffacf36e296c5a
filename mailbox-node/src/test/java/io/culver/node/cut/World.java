package io.culver.node.cut;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.grpc.RunningService;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.EncryptedStores;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.node.NodeCatalogue;
import io.culver.node.Operations;
import io.culver.node.feature.bucket.FakeBucket;
import io.culver.node.feature.bucket.UsualTimes;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.standby.Hook;
import io.culver.node.feature.standby.SitePasses;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.storage.StoreLayout;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.ManualClock;
import io.culver.testkit.bucket.FakeObjects;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two mailbox nodes on one store, and a second installation if a scene needs one. Ada has mail, a
 * session and an app password, and shares a folder with Bob. Both are in a group.
 */
final class World implements AutoCloseable {
    static final LoginName ADA = new LoginName("ada@a.example");
    static final LoginName BOB = new LoginName("bob@a.example");
    static final List<String> PASSWORDS =
            List.of("correct horse 1", "another secret 2", "the final word 3");

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(
                            JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES,
                            JsonReadFeature.ALLOW_SINGLE_QUOTES)
                    .build();
    private static final Pattern LINE = Pattern.compile("(?:(\\S+): )?([a-z -]+?) *(\\{.*)?");
    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

    private static final Pattern SLICE = Pattern.compile("\\b[0-9a-f]{1,4}$");

    final ManualClock clock = new ManualClock();
    final Knife knife = new Knife();
    final Store store;
    final IdentitySources identities;

    /** The node that meets the fault, and the other one. */
    final CutNode first;

    final CutNode second;
    final AccountId ada;
    final AccountId bob;

    /**
     * What lines can name after a {@code $}. The fields of results are added while a scene is
     * prepared.
     */
    final Map<String, String> values = new ConcurrentHashMap<>();

    /** The tokens of grants, by a name. */
    final Map<String, Octets> sessions = new TreeMap<>();

    /** Rounds visit only the slices that have rows. The first one makes a node the leader. */
    final Set<DirectorySlice> usedSlices = new HashSet<>(DirectorySlice.ALL.subList(0, 1));

    /** The lines of their file. */
    final List<String> masterKeys = new CopyOnWriteArrayList<>(List.of(EncryptedStores.key(1)));

    volatile boolean isPrepared;

    /** Before the second node's ports. */
    volatile Hook onSecond = Hook.NONE;

    private final Path folder;
    private volatile Optional<CutNode> elsewhere = Optional.empty();

    World(Stores stores, Path folder, Set<Scene.Trait> traits) {
        identities = traits.contains(Scene.Trait.SIGN_ON) ? SignOn.SOURCES : IdentitySources.NONE;
        this.folder = folder;
        Stores.Opened opened =
                (traits.contains(Scene.Trait.MASTER_KEYS) ? withMasterKeys() : stores).open(knife);
        store = opened.plain();
        Optional<ObjectsConfig> objects =
                traits.contains(Scene.Trait.BUCKET) ? Optional.of(bucket()) : Optional.empty();
        first = new CutNode(this, opened.cut(), folder.resolve("first"), objects, this::otherSite);
        second =
                new CutNode(
                        this,
                        Hook.beforeAll(store, () -> onSecond),
                        folder.resolve("second"),
                        objects,
                        this::otherSite);
        values.putAll(
                Map.of(
                        "ada",
                        ADA.value(),
                        "bob",
                        BOB.value(),
                        "king",
                        "king@b.example",
                        "old",
                        PASSWORDS.get(0),
                        "new",
                        PASSWORDS.get(1),
                        "last",
                        PASSWORDS.get(2)));
        run(
                "domain add {domain:'a.example', maxAccounts:9}",
                "account add {account:$ada, password:$old}",
                "account add {account:$bob, password:$old}");
        ada = accounts().find(ADA);
        bob = accounts().find(BOB);
        populate();
    }

    private Stores withMasterKeys() {
        return Stores.inMemory(
                new EncryptionConfig(
                        new MasterKeys(() -> EncryptedStores.file(masterKeys)),
                        NodeCatalogue.ALL.sections(),
                        Duration.ZERO,
                        clock,
                        new SecureRandom()));
    }

    private ObjectsConfig bucket() {
        var objects = new FakeObjects(clock, new SplittableRandom(1), Duration.ZERO);
        return new ObjectsConfig(
                List.of(new FakeBucket("fake", objects)),
                SealingKeys.none(),
                UsualTimes.OF_OBJECTS,
                true,
                true,
                DataSize.ofMebibytes(64),
                Optional.empty());
    }

    private void populate() {
        run(
                "mailbox create {account:$ada, mailbox:'Team/Salaries'}",
                "mailbox share {account:$ada, mailbox:'Team', with:$bob, rights:'lrs'}",
                "mailbox share {account:$bob, mailbox:'INBOX', with:$ada, rights:'lrs'}",
                "group add {group:'team@a.example', user:$ada}",
                "group add {group:'team@a.example', user:$bob}",
                "account app-password add {account:$ada, name:'phone'}");
        append(second, "INBOX", 10);
        append(second, "Team/Salaries", 20);
        sessions.put("password", logIn(second, ADA, value("old"), ""));
        sessions.put("app password", logIn(second, ADA, value("password"), ""));
        run("nobody: console login {account:$ada, password:$old}");
        values.put("intruder", value("token"));
        run("nobody: console login {account:$ada, password:$old}");
        values.put("console", value("token"));
        second.core.accounts().loginHistory().flush();
        clock.advance(Duration.ofMinutes(1));
        values.put("earlier", clock.instant().toString());
        clock.advance(Duration.ofMinutes(1));
    }

    Accounts accounts() {
        return second.core.accounts().accounts();
    }

    String value(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    synchronized CutNode otherSite() {
        if (elsewhere.isEmpty()) {
            elsewhere =
                    Optional.of(
                            new CutNode(
                                    this,
                                    MemoryStore.open(),
                                    folder.resolve("elsewhere"),
                                    Optional.empty(),
                                    () -> second));
        }
        return elsewhere.get();
    }

    /** Lets the standby catch up, whichever site that is. */
    void ship() {
        elsewhere.ifPresent(other ->
                Stream.of(second, other).forEach(it -> SitePasses.catchUp(it.node.sites())));
    }

    void run(String... lines) {
        Stream.of(lines).forEach(it -> run(second, it));
    }

    /**
     * Runs an operation, and returns its last result.
     *
     * @param line such as {@code account disable {account:$ada}}. It may begin with {@code
     *     nobody:}, {@code elsewhere:}, or the name of a token and a colon
     */
    String run(CutNode node, String line) {
        Matcher parts = LINE.matcher(line);
        assertTrue(parts.matches(), line);
        String lax =
                VARIABLE.matcher(Objects.requireNonNullElse(parts.group(3), "{}"))
                        .replaceAll(it -> Matcher.quoteReplacement(literal(value(it.group(1)))));
        var operation =
                RecordJson.readArguments(
                        Operations.named(parts.group(2)).orElseThrow(), parse(lax).toString());
        List<String> results = new ArrayList<>();
        client(node, Objects.requireNonNullElse(parts.group(1), "operator")).stream(
                operation, results::add);
        if (!isPrepared) {
            parse(results.getLast()).properties().stream()
                    .filter(it -> it.getValue().isValueNode())
                    .forEach(it -> values.put(it.getKey(), it.getValue().asString()));
        }
        return results.getLast();
    }

    private static String literal(String value) {
        return value.matches("[1-9][0-9]{0,6}") ? value : "'" + value + "'";
    }

    static JsonNode parse(String json) {
        return assertDoesNotThrow(() -> JSON.readTree(json));
    }

    OperationsClient client(CutNode node, String caller) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        OperationsClient client =
                switch (caller) {
                    case "operator" -> new OperationsClient(node.channel);
                    case "elsewhere" -> new OperationsClient(otherSite().channel);
                    default ->
                            OperationsClient.of(
                                    _ -> node.forFrontEnds(),
                                    Optional.ofNullable(values.get(caller)),
                                    address);
                };
        return client.withTimeLimit(clock);
    }

    /** Stores a file, which lines then name as {@code $file}. */
    void upload(CutNode node, String name, String text) {
        var octets = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        values.put(
                "file",
                assertDoesNotThrow(() -> client(node, "operator").upload(name, octets)).value());
    }

    /** Adds a message for Ada, once for each mailbox and length. */
    void append(CutNode node, String mailbox, int length) {
        byte[] text =
                ("From: ada@a.example\r\nTo: bob@a.example\r\n\r\n" + "x".repeat(length))
                        .getBytes(StandardCharsets.UTF_8);
        Upload upload =
                node.core
                        .mail()
                        .appends()
                        .begin(
                                ada,
                                Attempt.first(new OpId(new UUID(mailbox.hashCode(), length))),
                                new MailboxName(mailbox));
        upload.start(new DataSize(text.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(text));
        upload.commit();
    }

    /** Logs in as a mail program does, and returns the grant's token. */
    Octets logIn(CutNode node, LoginName user, String password, String actingFor) {
        var request =
                RunningService.login(user.value(), password).toBuilder()
                        .setActingFor(actingFor)
                        .build();
        return OctetsCodec.decode(
                DirectoryGrpc.newBlockingStub(node.forFrontEnds())
                        .logIn(request)
                        .getAccepted()
                        .getGrant()
                        .getToken());
    }

    boolean isRenewed(Octets token) {
        return second.core.accounts().grants().renew(List.of(token), "").getFirst().isPresent();
    }

    List<CutNode> livingNodes() {
        return knife.hasKilled() ? List.of(second) : List.of(first, second);
    }

    /** Lets time pass. The second node then makes a pass of each round, and sweeps. */
    void pass(Duration time) {
        clock.advance(time);
        livingNodes().forEach(it -> it.pass(name -> name.matches("site|domain-.*")));
        store.accounts()
                .registry()
                .forEach(
                        DirectorySlice.ALL.getFirst(),
                        DirectorySlice.ALL.getLast(),
                        this::noteSlice);
        boolean isMemory = store.layout().get().kind() == StoreLayout.Kind.MEMORY;
        // On Cassandra, the other rounds would take seconds.
        second.pass(name ->
                isMemory ? !name.matches("old-mail|figures") : name.matches("intents|ledgers"));
        eventually(() -> second.node.tasks().open().running() == 0);
        sweep(second);
        second.awaitIdle();
    }

    private void noteSlice(Registry.Row row) {
        Matcher end = SLICE.matcher(row.section());
        if (end.find()) {
            boolean isHex =
                    NodeCatalogue.ALL.require(row.section()).form().contains("XYZ")
                            || !end.group().matches("\\d+");
            usedSlices.add(
                    new DirectorySlice(
                            Integer.parseInt(end.group(), isHex ? 16 : 10) % DirectorySlice.COUNT));
        }
    }

    void sweep(CutNode node) {
        List<Deletion> deletions = new ArrayList<>();
        store.accounts().directory().forEachDeletion(deletions::add);
        for (Deletion it : deletions) {
            if (node.core.mail().owners().retention().isBeyond(it.entry().account(), it.time())) {
                StandbyWork.REMOVING.run(() -> node.core.removal().remove(it, () -> {}));
            }
        }
    }

    @Override
    public void close() {
        knife.wake();
        first.close();
        second.close();
        elsewhere.ifPresent(CutNode::close);
    }
}
