package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.sharing.SharedListing;
import io.culver.mailbox.standing.AccountPause;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Origin;
import io.culver.model.Right;
import io.culver.model.Uid;
import io.culver.model.sieve.UserScripts;
import io.culver.proto.AclCodec;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.mailbox.v1.AclRequest;
import io.culver.proto.mailbox.v1.AclResponse;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.CreateResponse;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.culver.proto.mailbox.v1.DeleteResponse;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.ListResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MetadataRequest;
import io.culver.proto.mailbox.v1.MetadataResponse;
import io.culver.proto.mailbox.v1.MyRightsRequest;
import io.culver.proto.mailbox.v1.MyRightsResponse;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.mailbox.v1.OpenResponse;
import io.culver.proto.mailbox.v1.OwnersRequest;
import io.culver.proto.mailbox.v1.OwnersResponse;
import io.culver.proto.mailbox.v1.QuotaRequest;
import io.culver.proto.mailbox.v1.QuotaResponse;
import io.culver.proto.mailbox.v1.RenameRequest;
import io.culver.proto.mailbox.v1.RenameResponse;
import io.culver.proto.mailbox.v1.SetAclRequest;
import io.culver.proto.mailbox.v1.SetAclResponse;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import io.culver.proto.mailbox.v1.SetMetadataResponse;
import io.culver.proto.mailbox.v1.StatusRequest;
import io.culver.proto.mailbox.v1.StatusResponse;
import io.culver.proto.mailbox.v1.SubscribeRequest;
import io.culver.proto.mailbox.v1.SubscribeResponse;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The gRPC service {@code culver.mailbox.v1.Mailboxes}. What it reads contains every change that
 * was acknowledged before the call, by any node.
 */
public final class MailboxesGrpcService extends MailboxesGrpc.MailboxesImplBase {
    private final AccountAccess access;
    private final AclIdentifiers identifiers;
    private final SharedListing shared;

    public MailboxesGrpcService(
            AccountOwners owners, AclIdentifiers identifiers, SharedListing shared) {
        this.access = new AccountAccess(owners, identifiers.guests());
        this.identifiers = identifiers;
        this.shared = shared;
    }

    @Override
    public void list(ListRequest request, StreamObserver<ListResponse> response) {
        AccountUse use = IdCodec.accountUse(request.getAccountId());
        Supplier<Groups.Sharing> owners =
                switch (use.actor()) {
                    case Actor.Owner _ -> identifiers.beginSharing(use.account());
                    case Actor.Guest _ -> () -> new Groups.Sharing(Set.of(), List.of());
                };
        AccountState state = access.withoutCheck(request.getAccountId()).current();
        var listed = ListResponse.newBuilder();
        Permissions permissions = access.permissions(request.getAccountId(), state);
        List<MailboxBranch> branches =
                request.getBranchesList().stream().map(MailboxCodec::decode).toList();
        if (branches.isEmpty()) {
            permissions.list().forEach(it -> listed.addMailboxes(MailboxCodec.encode(it)));
            shared.list(use.account(), owners.get()).forEach(it -> listed.addOwners(encode(it)));
        } else {
            permissions.list(branches).forEach(it -> listed.addMailboxes(MailboxCodec.encode(it)));
            owners.get().owners().forEach(it -> listed.addOwners(encode(it)));
        }
        Unary.answer(response, listed.build());
    }

    @Override
    public void open(OpenRequest request, StreamObserver<OpenResponse> response) {
        AccountOwner owner = access.withoutCheck(request.getAccountId());
        AccountState state = owner.current();
        Permissions permissions = access.permissions(request.getAccountId(), state);
        MailboxState mailbox = permissions.read(NameCodec.mailboxName(request.getName()));
        Uid recentFrom =
                request.getClaimRecent()
                        ? owner.claimRecent(mailbox)
                        : owner.recentFrom(mailbox.id());
        Unary.answer(
                response,
                OpenResponse.newBuilder()
                        .setSnapshot(MailboxCodec.encode(mailbox.snapshot(state.seq(), recentFrom)))
                        .setRights(MailboxCodec.encode(permissions.rightsOn(mailbox)))
                        .build());
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> response) {
        AccountOwner owner = access.withoutCheck(request.getAccountId());
        Permissions permissions = access.permissions(request.getAccountId(), owner.current());
        var answer = StatusResponse.newBuilder();
        if (request.getNamesCount() == 0) {
            answer.setStatus(statusOf(request.getName(), permissions, owner));
        }
        for (String name : request.getNamesList()) {
            StatusResponse.Found.Builder found = answer.addFoundBuilder();
            try {
                found.setStatus(statusOf(name, permissions, owner));
            } catch (MailException refusal) {
                refusal.rethrowUnless(MailError.NO_SUCH_MAILBOX, MailError.PERMISSION_DENIED);
            }
        }
        Unary.answer(response, answer.build());
    }

    private static ModelProto.MailboxStatus statusOf(
            String name, Permissions permissions, AccountOwner owner) {
        MailboxState mailbox = permissions.read(NameCodec.mailboxName(name));
        return MailboxCodec.encode(mailbox.status(owner.recentFrom(mailbox.id())));
    }

    @Override
    public void create(CreateRequest request, StreamObserver<CreateResponse> response) {
        var change =
                new Request.CreateMailbox(
                        NameCodec.mailboxName(request.getName()),
                        MailboxCodec.decode(request.getUse()),
                        // An import or a filter must not make its mail expire.
                        CallOrigin.current() instanceof Origin.Login);
        Answer.Created created =
                access.execute(request.getAccountId(), request, change, Answer.Created.class);
        if (request.getSubscribe()) {
            subscribeIfRoom(access.own(request.getAccountId()), change.name());
        }
        Unary.answer(
                response,
                CreateResponse.newBuilder().setMailboxId(created.mailbox().value()).build());
    }

    private static void subscribeIfRoom(AccountOwner owner, MailboxName name) {
        try {
            owner.executeAll(List.of(new Request.Subscribe(name)));
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT) {
                throw refusal.afterWrite();
            }
        }
    }

    @Override
    public void delete(DeleteRequest request, StreamObserver<DeleteResponse> response) {
        var change = new Request.DeleteMailbox(NameCodec.mailboxName(request.getName()));
        execute(request.getAccountId(), request, change);
        Unary.answer(response, DeleteResponse.getDefaultInstance());
    }

    @Override
    public void rename(RenameRequest request, StreamObserver<RenameResponse> response) {
        var change =
                new Request.RenameMailbox(
                        NameCodec.mailboxName(request.getFrom()),
                        NameCodec.mailboxName(request.getTo()));
        execute(request.getAccountId(), request, change);
        Unary.answer(response, RenameResponse.getDefaultInstance());
    }

    @Override
    public void subscribe(SubscribeRequest request, StreamObserver<SubscribeResponse> response) {
        MailboxName name = NameCodec.mailboxName(request.getName());
        Request change =
                request.getSubscribed()
                        ? new Request.Subscribe(name)
                        : new Request.Unsubscribe(name);
        execute(request.getAccountId(), request, change);
        Unary.answer(response, SubscribeResponse.getDefaultInstance());
    }

    /** Executes a request that returns nothing but success. */
    private void execute(ByteString accountId, Message request, Request change) {
        access.execute(accountId, request, change, Answer.Done.class);
    }

    @Override
    public void metadata(MetadataRequest request, StreamObserver<MetadataResponse> response) {
        if (!request.getOnly().isEmpty()
                && request.hasMailbox()
                && request.getMailbox().isEmpty()) {
            Unary.answer(response, oneAnnotation(request));
            return;
        }
        Permissions permissions = permissions(request.getAccountId());
        var answer = MetadataResponse.newBuilder();
        if (request.hasMailbox()) {
            Annotations annotations =
                    AnnotationCodec.mailbox(request.getMailbox())
                            .map(permissions::annotations)
                            .orElseGet(permissions::annotationsOfAccount);
            add(0, annotations, answer);
        } else {
            permissions.annotations().forEach((id, each) -> add(id.value(), each, answer));
        }
        Unary.answer(response, answer.build());
    }

    private MetadataResponse oneAnnotation(MetadataRequest request) {
        AccountState outline = access.withoutCheck(request.getAccountId()).currentOutline();
        Annotations all =
                access.permissions(request.getAccountId(), outline).annotationsOfAccount();
        var answer = MetadataResponse.newBuilder();
        add(0, all.only(request.getOnly()), answer);
        return answer.build();
    }

    private static void add(
            long mailbox, Annotations annotations, MetadataResponse.Builder answer) {
        if (!annotations.isEmpty()) {
            answer.addAnnotatedBuilder()
                    .setMailboxId(mailbox)
                    .addAllAnnotations(AnnotationCodec.encode(annotations.values()));
        }
    }

    @Override
    public void setMetadata(
            SetMetadataRequest request, StreamObserver<SetMetadataResponse> response) {
        var change =
                new Request.SetMetadata(
                        AnnotationCodec.mailbox(request.getMailbox()),
                        AnnotationCodec.decodeChanges(request.getAnnotationsList()));
        // Front ends refuse marks, too, but one that an attacker controls would not.
        if (CallOrigin.current() instanceof Origin.Login
                && change.values().keySet().stream()
                        .anyMatch(MailboxesGrpcService::isOnlyForCulver)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "Users cannot set this annotation");
        }
        execute(request.getAccountId(), request, change);
        if (change.mailbox().isEmpty()
                && change.values().containsKey(AnnotationName.SHARED_ACCOUNT)) {
            AccountId account = IdCodec.accountId(request.getAccountId());
            try {
                identifiers.renew(account, access.own(request.getAccountId()).current());
            } catch (MailException failure) {
                throw failure.afterWrite();
            }
        }
        Unary.answer(response, SetMetadataResponse.getDefaultInstance());
    }

    /**
     * Earlier command lines set the two names of operators by this call, and all front ends refuse
     * them.
     */
    private static boolean isOnlyForCulver(AnnotationName name) {
        return name.isMark()
                && !UserScripts.isStoredIn(name)
                && !name.equals(AnnotationName.SHARED_ACCOUNT)
                && !name.equals(NameForm.ANNOTATION);
    }

    @Override
    public void myRights(MyRightsRequest request, StreamObserver<MyRightsResponse> response) {
        Permissions permissions = permissions(request.getAccountId());
        MailboxState mailbox = permissions.requireAny(NameCodec.mailboxName(request.getName()));
        Unary.answer(
                response,
                MyRightsResponse.newBuilder()
                        .setRights(permissions.rightsOn(mailbox).toString())
                        .build());
    }

    private Permissions permissions(ByteString accountId) {
        return access.permissions(accountId, access.withoutCheck(accountId).current());
    }

    @Override
    public void acl(AclRequest request, StreamObserver<AclResponse> response) {
        AccessControlList acl =
                permissions(request.getAccountId())
                        .require(NameCodec.mailboxName(request.getName()), Right.ADMINISTER)
                        .acl();
        Unary.answer(
                response,
                AclResponse.newBuilder()
                        .addAllEntries(AclCodec.encode(identifiers.users().inForce(acl)))
                        .build());
    }

    @Override
    public void setAcl(SetAclRequest request, StreamObserver<SetAclResponse> response) {
        MailboxName mailbox = NameCodec.mailboxName(request.getName());
        AccountState state = access.withoutCheck(request.getAccountId()).current();
        // before names are looked up
        Actor actor = access.actor(IdCodec.accountUse(request.getAccountId()), state);
        new Permissions(state, actor).require(mailbox, Right.ADMINISTER);
        AccountId owner = IdCodec.accountUse(request.getAccountId()).account();
        boolean isNegative = request.getIdentifier().startsWith(AclEntry.NEGATIVE);
        LoginName name = NameCodec.loginName(request.getIdentifier().substring(isNegative ? 1 : 0));
        AclIdentifier identifier = identifiers.find(owner, name);
        var asked = new Request.SetAcl(mailbox, identifier, isNegative, AclCodec.decode(request));
        AccountOwner account = access.withoutCheck(request.getAccountId());
        identifiers.change(
                asked,
                account,
                NameCodec.loginName(request.getOwner()),
                state,
                change -> execute(request.getAccountId(), request, change));
        var answer = SetAclResponse.newBuilder();
        try {
            if (actor instanceof Actor.Guest guest && guest.confirmed().isPresent()) {
                // An administrator has confirmed their right to share.
                AccountPause pause = identifiers.guests().pauses().apply(owner, state);
                account.executeTogether("confirm", commit -> pause.confirm(commit, asked));
            }
            AccountState after = account.cached();
            identifiers
                    .leftBy(asked, after, access.permissions(request.getAccountId(), after))
                    .ifPresent(answer::setLeft);
        } catch (MailException failure) {
            throw failure.afterWrite();
        }
        Unary.answer(response, answer.build());
    }

    @Override
    public void owners(OwnersRequest request, StreamObserver<OwnersResponse> response) {
        var owners = OwnersResponse.newBuilder();
        Groups.Sharing sharing = identifiers.sharing(IdCodec.accountId(request.getAccountId()));
        sharing.owners().forEach(it -> owners.addOwners(encode(it)));
        sharing.groups().stream().map(GroupName::value).forEach(owners::addGroups);
        Unary.answer(response, owners.build());
    }

    private static OwnersResponse.Owner encode(SharedListing.Listed listed) {
        var owner = encode(listed.owner()).toBuilder();
        listed.mailboxes()
                .ifPresent(all -> {
                    owner.setListed(true);
                    all.forEach(it -> owner.addMailboxes(MailboxCodec.encode(it)));
                });
        return owner.build();
    }

    private static OwnersResponse.Owner encode(SharingRecords.Owner owner) {
        return OwnersResponse.Owner.newBuilder()
                .setAccountId(IdCodec.encode(owner.account()))
                .setLogin(owner.login().value())
                .setSharedAccount(owner.isSharedAccount())
                .build();
    }

    @Override
    public void quota(QuotaRequest request, StreamObserver<QuotaResponse> response) {
        Unary.answer(response, QuotaCodec.encode(access.toReadAny(request.getAccountId()).quota()));
    }
}
