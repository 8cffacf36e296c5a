package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.hold.ApproveRequest;
import io.culver.node.feature.hold.HoldTopic;
import io.culver.node.feature.hold.ReleaseHold;
import io.culver.node.feature.hold.evidence.ExportHold;
import io.culver.node.feature.hold.evidence.Findings;
import io.culver.node.feature.hold.evidence.Gap;
import io.culver.node.feature.hold.evidence.Query;
import io.culver.node.feature.hold.evidence.SearchHold;
import io.culver.node.feature.hold.evidence.Unzipped;
import io.culver.node.feature.hold.store.HoldSites;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.standby.follower.ReinitWalk;
import io.culver.node.feature.standby.follower.ShippedHolds;
import io.culver.node.feature.standby.primary.StandbyHolds;
import io.culver.node.frame.access.AddAdministrator;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.file.FileTopic;
import io.culver.node.frame.walk.WalkTopic;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.function.Executable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The commands of officers and operators at a {@link SimulatedSite}. Each account has a matter of
 * its own.
 */
final class HoldDesk implements AutoCloseable {
    /** Has all rights but that for holds. */
    static final Caller ADMINISTRATOR =
            new Caller(
                    "test",
                    Optional.empty(),
                    Optional.empty(),
                    EnumSet.complementOf(EnumSet.of(Right.HOLDS)),
                    Set.of(),
                    false,
                    Optional.empty());

    private static final Pattern WAITS = Pattern.compile("request (\\d+) waits");

    final SimulatedSite site;
    final HoldTopic holds;
    private final ManagedChannel nowhere = InProcessChannelBuilder.forName("nowhere").build();
    private final MailboxNode node;
    private final StoredFiles files;
    private final Path folder;

    HoldDesk(SimulatedSite site, Path folder, HoldMutant mutant) {
        this.site = site;
        this.folder = folder;
        node =
                new MailboxNode(
                        site.core,
                        NodeSettings.STANDARD,
                        new Surroundings(
                                folder,
                                () -> nowhere,
                                Nodes.one(nowhere),
                                Optional.empty(),
                                Sensors.NONE));
        files = FileTopic.of(site.core).files();
        // The node's own topic would wait for the standby in real time.
        HoldSites standby =
                mutant == HoldMutant.ADD_WITHOUT_WAITING
                        ? new HoldSites() {
                            @Override
                            public int term() {
                                return site.here.site().current().term();
                            }
                        }
                        : new StandbyHolds(site.here, site.clock, site.node::pause);
        var neighbours =
                new HoldTopic.Neighbours(
                        node.access(),
                        files,
                        List::of,
                        standby,
                        () -> site.here.site().known().serves());
        holds = new HoldTopic(site.core, mutant != HoldMutant.TWO_EYES, neighbours);
        node.add(HoldTopic.COMMANDS, holds);
    }

    @CanIgnoreReturnValue
    <R extends Record> R run(Operation<?, R> operation, Caller caller) {
        var _ = node.sites().node().here().site().current();
        return node.dispatcher().run(operation, caller);
    }

    /** Returns the warnings. */
    @CanIgnoreReturnValue
    List<String> hold(String name) {
        return run(AddHold.of(name, new LoginName(name)), Caller.OPERATOR).warnings();
    }

    void release(String name) {
        var _ = withFourEyes(name, ReleaseHold.of(name));
    }

    void deleteNow(String name) {
        run(new DeleteAccount(new LoginName(name), true), Caller.OPERATOR);
    }

    Set<String> export(String name) {
        return Set.copyOf(unzip(exported(name)).texts(".eml"));
    }

    Findings exported(String name) {
        return withFourEyes(name, ExportHold.of(new MatterName(name), query(List.of())));
    }

    /** The subjects of the hits. */
    Set<String> search(String name, String word) {
        return Set.copyOf(
                unzip(withFourEyes(name, SearchHold.of(new MatterName(name), query(List.of(word)))))
                        .rows("index.csv", "subject"));
    }

    private static Query query(List<String> words) {
        return new Query(
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                words,
                false);
    }

    private Unzipped unzip(Findings result) {
        long forks = result.gaps().stream().filter(it -> it.reason() == Gap.Reason.FORKED).count();
        assertEquals(
                forks, result.unreadable() + result.unsearched(), () -> "invariant 1: " + result);
        return Unzipped.of(files.open(result.file().orElseThrow()));
    }

    private <R extends Record> R withFourEyes(String name, Operation<?, R> operation) {
        Executable alone = () -> run(operation, Caller.OPERATOR);
        MailException refusal =
                assertThrows(MailException.class, alone, "invariant 6: without approval");
        Matcher number = WAITS.matcher(String.valueOf(refusal.getMessage()));
        assertTrue(number.find(), () -> "invariant 1: " + refusal);
        var approval = new ApproveRequest(new MatterName(name), Long.parseLong(number.group(1)));
        assertThrows(
                MailException.class,
                () -> run(approval, Caller.OPERATOR),
                "invariant 6: own approval");
        assertThrows(MailException.class, alone, "invariant 6: repeated");
        var second = new LoginName("second");
        Secret token = run(officer(second), Caller.OPERATOR).token();
        run(approval, node.access().callers().byToken(TextForms.format(token)));
        R result = run(operation, Caller.OPERATOR);
        run(new RemoveAdministrator(second, false), Caller.OPERATOR);
        return result;
    }

    static AddAdministrator officer(LoginName name) {
        return new AddAdministrator(
                name,
                List.of(),
                false,
                false,
                Optional.empty(),
                false,
                List.of(Right.HOLDS),
                List.of());
    }

    /** As {@code site reinit}; with {@code --all} if the name is absent. */
    void reinit(Optional<String> name, boolean keeps) {
        var command =
                new ReinitAccounts(
                        name.map(LoginName::new),
                        name.isEmpty(),
                        Optional.of(folder.toString()).filter(_ -> keeps),
                        !keeps);
        command.run(
                site.node,
                new ReinitWalk(site.node, WalkTopic.of(site.core, Optional.empty()).accounts()),
                _ -> {});
    }

    /** What the rounds of holds do. The ids of the tests' accounts are all in the first slice. */
    void count() {
        holds.countReleases();
        var shipped = new ShippedHolds(site.node);
        shipped.time().ifPresent(it -> shipped.count(DirectorySlice.ALL.getFirst(), it));
    }

    boolean keeps(AccountId account) {
        return site.node.owners().guard().keeps(account);
    }

    /** The messages that the log names and the store has. */
    Set<String> stored(AccountId account) {
        Set<String> texts = new TreeSet<>();
        if (site.raw.accountLog().head(account).isEmpty()) {
            return texts;
        }
        ShippedLog log = site.node.owners().shipped(account);
        Roaring64Bitmap named = NewContents.of(log.oldest());
        log.replay((_, _, entry) -> {
            entry.change().contents().forEach(it -> named.addLong(it.email().value()));
            return true;
        });
        named.stream()
                .mapToObj(EmailId::new)
                .filter(it -> !site.raw.messages().get(account, List.of(it)).found().isEmpty())
                .forEach(it -> texts.add(site.text(account, it)));
        return texts;
    }

    /** Whether a pack of {@link #reinit} has this message, which is too short to be compressed. */
    boolean hasPacked(String text) {
        try (DirectoryStream<Path> packs = Files.newDirectoryStream(folder, "*.culver")) {
            for (Path pack : packs) {
                if (Files.readString(pack, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        site.node.owners().evictAll();
        node.close();
        nowhere.shutdownNow();
    }
}
