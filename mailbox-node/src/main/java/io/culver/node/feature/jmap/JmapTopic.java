package io.culver.node.feature.jmap;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.round.Round;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.admin.sieve.RelaySetting;
import io.culver.node.admin.sieve.SentCounts;
import io.culver.node.admin.sieve.VacationNotes;
import io.culver.node.feature.jmap.grpc.CallingLogin;
import io.culver.node.feature.jmap.grpc.JmapUsersGrpcService;
import io.culver.node.feature.jmap.push.GuestPushSender;
import io.culver.node.feature.jmap.push.PushCalls;
import io.culver.node.feature.jmap.push.PushEnvironment;
import io.culver.node.feature.jmap.push.PushExpiry;
import io.culver.node.feature.jmap.push.PushGuests;
import io.culver.node.feature.jmap.push.PushSender;
import io.culver.node.feature.jmap.push.PushSubscriptions;
import io.culver.node.feature.jmap.push.PushedStates;
import io.culver.node.feature.jmap.push.RefusalLog;
import io.culver.node.feature.jmap.push.VapidKey;
import io.culver.node.feature.jmap.send.EmailSender;
import io.culver.node.feature.jmap.send.RenamedIdentities;
import io.culver.node.feature.webhook.Webhooks;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Topic;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.file.ChunkedFiles;
import io.culver.node.frame.file.UploadedBlobs;
import io.culver.node.frame.walk.NodeJobs;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.Optional;

/** Uploads, sending, vacation responses and Web Push. */
public record JmapTopic(
        ServerServiceDefinition service, Webhooks http, UploadedBlobs uploads, List<Round> rounds)
        implements Topic {
    public static JmapTopic of(
            MailboxService core,
            ChunkedFiles files,
            RelaySetting relay,
            OutsideAddresses outside,
            Optional<String> pushContact,
            NodeJobs jobs,
            AccessTrail trail) {
        NodeEnvironment node = core.node();
        Registry registry = core.accounts().store().registry();
        var uploads = new UploadedBlobs(files, registry, node.clock());
        var counts = new SentCounts(registry, relay);
        NameForms forms = core.accounts().forms();
        var rights = MailboxTopic.sendingRights(core.accounts());
        core.accounts()
                .accounts()
                .names()
                .onLoss(new RenamedIdentities(rights, core.mail().owners())::follow);
        var sender =
                new EmailSender(
                        relay.forUsers(),
                        rights,
                        counts,
                        core.mail().owners(),
                        core.mail().identifiers().guests(),
                        new ReadContents(
                                core.mail().store(), core.threads(), core.mail().damages()),
                        node.clock(),
                        node.meters());
        // With connections of its own, so that slow push services delay no receiver.
        var http = new Webhooks(outside, core.threads(), node.clock());
        PushSubscriptions pushes = pushes(core, http, pushContact, trail);
        var vacations = new VacationNotes(core.mail().owners(), forms);
        var guests = new PushGuests(pushes, core.mail().identifiers(), jobs);
        var own = new PushSender(pushes, new PushedStates(core.mail().owners(), rights, vacations));
        core.hooks().onCommit(own);
        core.hooks().onCommit(new GuestPushSender(pushes, guests));
        core.accounts().domains().watch(own);

        return new JmapTopic(
                ServerInterceptors.intercept(
                        new JmapUsersGrpcService(uploads, sender, vacations, pushes, guests),
                        new CallingLogin(core.accounts().grants())),
                http,
                uploads,
                List.of(new PushExpiry(pushes, guests).round()));
    }

    private static PushSubscriptions pushes(
            MailboxService core, Webhooks http, Optional<String> contact, AccessTrail trail) {
        NodeEnvironment node = core.node();
        Registry registry = core.accounts().store().registry();
        var pushes =
                new PushSubscriptions(
                        new PushEnvironment(
                                node,
                                registry,
                                core.secrets(),
                                core.accounts().forms(),
                                core.accounts().presentCredentials(),
                                core.mail().owners(),
                                core.copy(),
                                trail),
                        new PushCalls(
                                http,
                                new VapidKey(registry, core.secrets(), node.clock(), contact),
                                node.random(),
                                node.meters(),
                                new RefusalLog(node.clock())));

        core.accounts().revokedLogins().onEnd(pushes::revoke);
        return pushes;
    }

    @Override
    public List<ServerServiceDefinition> userServices() {
        return List.of(service);
    }

    @Override
    public void erase(DirectoryEntry account) {
        uploads.deleteFiles(account.account());
    }

    @Override
    public void close() {
        http.close();
    }
}
