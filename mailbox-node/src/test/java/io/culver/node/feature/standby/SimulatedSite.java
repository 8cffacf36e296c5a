package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.Release;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SearchCriteria;
import io.culver.model.Secret;
import io.culver.model.Span;
import io.culver.model.UidSet;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.backup.Renewals;
import io.culver.node.feature.standby.follower.Comparison;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.follower.StandbyCommands;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.primary.PrimaryCommands;
import io.culver.node.feature.standby.primary.ServedPrimary;
import io.culver.node.feature.standby.primary.ShippedContents;
import io.culver.node.feature.standby.rescue.RangeRescue;
import io.culver.node.feature.standby.rescue.Rescued;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.feature.standby.store.SiteStore;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.walk.SliceRange;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One installation in memory. It has no rounds: a test makes its passes. */
final class SimulatedSite implements AutoCloseable {
    static final Set<Integer> ALL =
            IntStream.range(0, SiteLimits.PARTS)
                    .boxed()
                    .collect(Collectors.toCollection(TreeSet::new));
    private static final MailboxServiceConfig CONFIG =
            new MailboxServiceConfig(
                    AccountsConfig.of(1),
                    DataSize.ofMebibytes(256),
                    MailboxServiceConfig.RETENTION,
                    0,
                    MailboxServiceConfig.SCANNED_MESSAGES,
                    QuotaLimits.NONE,
                    Duration.ofDays(1),
                    false);

    final Store raw = MemoryStore.open();
    final SiteStore here;
    final MailboxService core;
    final StandbyNode node;
    final PrimaryCommands asPrimary;
    final StandbyCommands asStandby;
    final Clock clock;

    /** Before its store, and before its calls of the other site. */
    volatile Hook onStore = Hook.NONE;

    volatile Hook onLink = Hook.NONE;

    /** The accounts of its other nodes. */
    final Set<AccountId> elsewhere = ConcurrentHashMap.newKeySet();

    /** What its new connections tell the other site. */
    int release = Release.latest().number();

    /** What happens while a command waits. */
    Pause meanwhile = _ -> {};

    private final ServedPrimary served;

    /** Where its calls arrive. */
    final Map<String, SimulatedSite> addresses = new HashMap<>();

    SimulatedSite(Clock clock, long seed) {
        this.clock = clock;
        // With peers, a node keeps the role as stale as in a cluster.
        NodeEnvironment environment =
                NodeEnvironment.of(
                        new Cluster(),
                        clock,
                        new Random(seed),
                        new SimpleMeterRegistry(),
                        OpenTelemetry.noop().getTracer("test"));
        var config =
                new SiteConfig(
                        new Wire(),
                        Duration.ofSeconds(1),
                        SiteConfig.NONE.history(),
                        DataSize.ofMebibytes(10_000));
        here =
                new SiteStore(
                        Hook.before(raw, () -> onStore),
                        NodeCatalogue.ALL,
                        CONFIG,
                        config.history(),
                        environment);
        core =
                new MailboxService(
                        CONFIG,
                        here.guarded(),
                        Optional.empty(),
                        new NoSearch(),
                        IdentitySources.NONE,
                        environment);
        Pause pause =
                time -> {
                    if (time.isPositive()) {
                        meanwhile.forAbout(time);
                    }
                };
        var records =
                new SiteRecords(
                        here,
                        core.mail().owners(),
                        () -> List.of(LogPositions.Receiver.SPAM_FILTER));
        node = new StandbyNode(StandbyTopic.partsOf(core), records, config, pause);
        asPrimary = new PrimaryCommands(here, config.network(), environment, pause);
        asStandby = new StandbyCommands(node);
        served =
                new ServedPrimary(
                        records,
                        new ShippedContents(raw.messages(), raw.blobs()),
                        asPrimary,
                        core.copy(),
                        core::lastGap,
                        new Semaphore(1),
                        clock,
                        "",
                        0);
        here.later().watch(core.accounts().credentials());
        here.site().onNewRole(_ -> core.mail().owners().evictAll());
    }

    void follow(SimulatedSite primary, Invitation invitation) {
        addresses.put("other:1", primary);
        asStandby.follow("other:1", invitation, false);
    }

    /** As {@code site rescue}. Returns what has failed. */
    List<Rescued> rescue() {
        return rescue(_ -> {}).outcomes().stream().filter(it -> it.failure().isPresent()).toList();
    }

    SiteRescue.Sums rescue(Consumer<String> commands) {
        return rescue(Optional.empty(), commands);
    }

    SiteRescue.Sums rescue(Optional<String> from, Consumer<String> commands) {
        var sites = new FormerSites(node);
        FormerPrimary old = sites.open(from, Optional.empty());
        SiteRescue.Sums sums =
                new SiteRescue(node, old, false, commands, _ -> {})
                        .run(this::walk, Optional.empty());
        if (sums.failed() == 0) {
            sites.close(old);
        }
        return sums;
    }

    /** On the caller's thread, so that a seed decides the order. */
    private void walk(
            Function<SliceRange, String> argument, int from, SliceRange.Listener listener) {
        AccountJob job =
                RangeRescue.job(StandbyTopic.rescuePartsOf(node, core.accounts(), _ -> {}));
        for (SliceRange range : SliceRange.divide(from, 2)) {
            job.run(
                    new JobOrder(SharingRecords.NOBODY, Optional.empty(), argument.apply(range)),
                    listener::news);
            listener.ended(range);
        }
    }

    String fingerprint() {
        return here.rows().portKey(node.config().network()).fingerprint();
    }

    void pass() {
        new StandbyPass(node, ALL).run(_ -> {});
    }

    void catchUp() {
        pass();
        while (!here.rows().completeness().isCompared()) {
            if (!new Comparison(node).step(ALL)) {
                pass();
            }
        }
        pass();
        pass();
    }

    /** The owners of a further node. */
    AccountOwners otherNode(Hook hook) {
        return Renewals.owners(
                new SiteStore(
                                Hook.before(raw, () -> hook),
                                NodeCatalogue.ALL,
                                CONFIG,
                                node.config().history(),
                                core.node())
                        .guarded(),
                core.threads(),
                clock,
                core.node().random());
    }

    AccountDirectory directory() {
        return core.accounts().store().directory();
    }

    List<DirectoryEntry> accounts() {
        List<DirectoryEntry> all = new ArrayList<>();
        raw.accounts().directory().forEach(all::add);
        all.sort(Comparator.comparing(it -> it.account().value()));
        return all;
    }

    void add(AccountId account, String name) {
        node.store().accountLog().create(account, Head.EMPTY);
        execute(account, new Request.CreateMailbox(MailboxName.INBOX, Optional.empty()));
        execute(account, new Request.CreateMailbox(new MailboxName("Archive"), Optional.empty()));
        assertTrue(
                directory()
                        .add(new DirectoryEntry(new LoginName(name), account, PasswordHash.NONE)));
    }

    void execute(AccountId account, Request request) {
        node.owners().owner(account).execute(new OpId(node.newId()), request);
    }

    Groups groups() {
        return core.accounts().accounts().groups();
    }

    /** As SETACL. */
    void share(AccountId account, MailboxName mailbox, String with, String rights) {
        AclIdentifiers identifiers = core.mail().identifiers();
        AclIdentifier user = identifiers.find(account, new LoginName(with.replaceFirst("^-", "")));
        LoginName owner =
                accounts().stream()
                        .filter(it -> it.account().equals(account))
                        .findAny()
                        .orElseThrow()
                        .login();
        identifiers.record(user, account, owner, state(account));
        execute(
                account,
                new Request.SetAcl(
                        mailbox,
                        user,
                        with.startsWith("-"),
                        new RightsChange.Replace(Rights.parse(rights))));
    }

    /** Expunges the messages with such a text. */
    void expunge(AccountId account, Predicate<String> isChosen) {
        for (MailboxState mailbox : state(account).mailboxes()) {
            UidSet.Builder uids = UidSet.builder();
            rows(mailbox).stream()
                    .filter(it -> isChosen.test(text(account, it.email())))
                    .forEach(it -> uids.add(it.uid()));
            execute(
                    account,
                    new Request.RemoveMessages(mailbox.id(), mailbox.uidValidity(), uids.build()));
        }
    }

    /** Creates the mailbox if it is missing. */
    void file(AccountId account, MailboxName mailbox, String text) {
        if (state(account).mailbox(mailbox).isEmpty()) {
            execute(account, new Request.CreateMailbox(mailbox, Optional.empty()));
        }
        append(account, mailbox, text);
    }

    void deliver(AccountId account, String text) {
        append(account, MailboxName.INBOX, text);
    }

    private void append(AccountId account, MailboxName mailbox, String text) {
        byte[] octets = text.getBytes(StandardCharsets.US_ASCII);
        Upload upload =
                core.mail()
                        .appends()
                        .begin(account, Attempt.first(new OpId(node.newId())), mailbox);
        upload.start(new DataSize(octets.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(octets));
        upload.commit();
    }

    AccountState state(AccountId account) {
        return node.owners().wholeState(account).readAny().state();
    }

    static List<MessageRow> rows(MailboxState mailbox) {
        return mailbox.messages().segments().stream()
                .flatMap(it -> IntStream.range(0, it.count()).mapToObj(it::row))
                .toList();
    }

    String text(AccountId account, EmailId email) {
        StoredMeta meta = raw.messages().get(account, List.of(email)).found().get(email);
        if (meta == null) {
            throw new AssertionError("invariant 1: no content " + email + " of " + account);
        }
        var text = new StringBuilder();
        new BlobReader(raw.blobs(), account)
                .read(
                        email,
                        meta.blob(),
                        new Span(0, meta.blob().size().octets()),
                        (piece, _) ->
                                text.append(new String(piece.shared(), StandardCharsets.US_ASCII)));
        return text.toString();
    }

    List<String> texts(AccountId account, AccountState state) {
        return state.mailboxes().stream()
                .flatMap(it -> rows(it).stream())
                .map(it -> text(account, it.email()))
                .sorted()
                .toList();
    }

    /** All that a program can see of a state. */
    String picture(AccountId account, AccountState state) {
        return state.mailboxes().stream()
                        .map(it -> it.name() + " " + it.uidValidity() + " " + rows(it))
                        .sorted()
                        .toList()
                + " "
                + texts(account, state);
    }

    /** Deletes all that is beyond the retention. */
    void sweep() {
        accounts().forEach(it -> node.owners().retention().sweep(it.account()));
        raw.accounts()
                .directory()
                .forEachDeletion(it -> {
                    if (node.owners().retention().isBeyond(it.entry().account(), it.time())) {
                        StandbyWork.REMOVING.run(() -> core.removal().remove(it, () -> {}));
                    }
                });
    }

    @Override
    public void close() {
        core.mail().owners().evictAll();
        core.close();
    }

    private final class Wire implements SiteNetwork {
        @Override
        public boolean hasPort() {
            return true;
        }

        @Override
        public SiteNetwork.PortKey newKey() {
            String random = Invitation.newPart(core.node().random());
            return new SiteNetwork.PortKey(random, Secret.of(random), random);
        }

        @Override
        public Primary connect(SiteNetwork.Link link) {
            SimulatedSite other = addresses.get(link.address());
            if (other == null || !other.fingerprint().equals(link.fingerprint())) {
                throw new LinkFailure("No answer from " + link.address());
            }
            return Hook.before(
                    Primary.class,
                    other.served.as(TextForms.format(link.token()), release),
                    () -> onLink);
        }
    }

    private final class Cluster implements Peers {
        @Override
        public boolean belongsElsewhere(AccountId account) {
            return elsewhere.contains(account);
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {}

        @Override
        public boolean sweep(AccountId account) {
            return false;
        }

        @Override
        public void onMove(Runnable listener) {}
    }

    private static final class NoSearch implements TextSearch {
        @Override
        public TextSearch.Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}
    }
}
