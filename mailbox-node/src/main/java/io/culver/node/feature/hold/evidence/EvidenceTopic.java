package io.culver.node.feature.hold.evidence;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.MailboxService;
import io.culver.node.feature.hold.Approvals;
import io.culver.node.feature.hold.Custodian;
import io.culver.node.feature.hold.Permit;
import io.culver.node.feature.hold.VisibleMatters;
import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.api.Topic;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Search and export of the mail that legal holds keep. */
public record EvidenceTopic(
        Approvals approvals, Evidence evidence, Supplier<Optional<Instant>> lostPrimary)
        implements Topic {
    public static final Commands<EvidenceTopic> COMMANDS =
            new Commands<>(List.of(SearchHold.class, ExportHold.class), Map.of());

    public static EvidenceTopic of(
            MailboxService core,
            Approvals approvals,
            StoredFiles files,
            Path data,
            Supplier<Optional<Instant>> lostPrimary) {
        var sources =
                new Evidence.Sources(
                        core.mail().store(),
                        core.accounts().store().registry(),
                        core.mail().owners(),
                        new Groups(core.accounts().store()),
                        core.accounts().loginHistory(),
                        approvals.access(),
                        core.accounts().store().directory());
        return new EvidenceTopic(
                approvals, new Evidence(sources, files, data, core.node().clock()), lostPrimary);
    }

    /** A mistyped name is refused before a second officer is troubled. */
    void check(Call<?> on, MatterName name, Purpose purpose, Query query) {
        VisibleMatters matters = approvals.matters();
        List<Custodian> all = matters.accounts(matters.require(name, on.caller()));
        var _ =
                query.choose(
                        all.stream()
                                .filter(it -> approvals.access().has(on.caller(), it.login()))
                                .toList());
        approvals.check(on, name, purpose, query);
    }

    Findings run(
            Call<?> on,
            MatterName name,
            Purpose purpose,
            Query query,
            Consumer<Findings> progress) {
        Permit permit = approvals.begin(on, name, purpose, query);
        var order =
                new Order(
                        permit.matter().name().value(),
                        on.caller(),
                        query.choose(permit.accounts()),
                        query,
                        purpose == Purpose.EXPORT,
                        approvals.store().actions(permit.matter()).all(),
                        lostPrimary.get());
        Findings result = evidence.collect(order, progress);
        approvals.finish(permit, result.file());
        return result;
    }
}
