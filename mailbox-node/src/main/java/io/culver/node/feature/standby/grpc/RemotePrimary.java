package io.culver.node.feature.standby.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.node.feature.standby.codec.SiteAccountCodec;
import io.culver.node.feature.standby.codec.SitePassCodec;
import io.culver.node.feature.standby.codec.SurveyCodec;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.log.LogText;
import io.culver.proto.mailbox.v1.FetchSiteContentsRequest;
import io.culver.proto.mailbox.v1.FetchSiteSnapshotRequest;
import io.culver.proto.mailbox.v1.FormerPrimaryList;
import io.culver.proto.mailbox.v1.SiteAccount;
import io.culver.proto.mailbox.v1.SiteChanges;
import io.culver.proto.mailbox.v1.SiteKeys;
import io.culver.proto.mailbox.v1.SiteNumbers;
import io.culver.proto.mailbox.v1.SiteRow;
import io.culver.proto.mailbox.v1.SiteSnapshot;
import io.culver.proto.mailbox.v1.SiteState;
import io.culver.proto.mailbox.v1.SitesGrpc;
import io.culver.proto.mailbox.v1.SteerSiteRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Calls the port of the other site. */
public final class RemotePrimary implements Primary {
    /** The state of an account with ten million messages. */
    private static final int RESPONSE_OCTETS = 256 << 20;

    /** Operators wait for this call. */
    private static final Duration STEERING = Duration.ofSeconds(5);

    /** Other calls can be large, and share a slow link. The channel's pings find a dead one. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Supplier<ManagedChannel> connector;
    private final Metadata headers = new Metadata();
    private final String address;
    private ManagedChannel connection;

    public RemotePrimary(Supplier<ManagedChannel> connector, SiteNetwork.Link link) {
        this.connector = connector;
        address = link.address();
        connection = connector.get();
        headers.put(SitesGrpcService.TOKEN, TextForms.format(link.token()));
        headers.put(SitesGrpcService.RELEASE, Integer.toString(Release.latest().number()));
    }

    /**
     * A channel that has failed would refuse calls for up to two minutes after the other site is
     * back.
     */
    private synchronized Channel channel() {
        if (connection.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            connection.shutdownNow();
            connection = connector.get();
        }
        return ClientInterceptors.intercept(
                connection, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @CanIgnoreReturnValue
    private <R> R call(Duration time, Function<SitesGrpc.SitesBlockingStub, R> call) {
        try {
            return call.apply(
                    SitesGrpc.newBlockingStub(channel())
                            .withMaxInboundMessageSize(RESPONSE_OCTETS)
                            .withDeadlineAfter(time));
        } catch (StatusRuntimeException failure) {
            throw translated(failure);
        }
    }

    private <R> void stream(
            Function<SitesGrpc.SitesBlockingV2Stub, BlockingClientCall<?, R>> start,
            Consumer<R> out) {
        BlockingClientCall<?, R> call =
                start.apply(
                        SitesGrpc.newBlockingV2Stub(channel())
                                .withMaxInboundMessageSize(RESPONSE_OCTETS));
        try {
            for (R it = call.read(PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    it != null;
                    it = call.read(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                out.accept(it);
            }
        } catch (StatusException failure) {
            throw translated(GrpcErrors.unchecked(failure));
        } catch (TimeoutException _) {
            throw new LinkFailure(address + " has stopped answering");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("Interrupted");
        } finally {
            call.cancel("the call has ended", null);
        }
    }

    private RuntimeException translated(StatusRuntimeException failure) {
        Optional<MailException> refusal = GrpcErrors.refusal(failure);
        if (refusal.isPresent()) {
            MailException it = refusal.get();
            return it.error() == MailError.AUTHENTICATION_FAILED
                    ? new LinkFailure(String.valueOf(it.getMessage()))
                    : it.withText("At the other site: " + it.getMessage());
        }
        if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
            return LinkFailure.tooOld(address);
        }
        if (failure.getStatus().getCode() == Status.Code.INTERNAL
                && failure.getStatus().getDescription() == null) {
            return new MailException(
                    MailError.UNAVAILABLE, "The other site has failed: see its log");
        }

        Throwable cause =
                Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .limit(SiteLimits.ATTEMPTS)
                        .toList()
                        .getLast();
        return new LinkFailure(
                "No answer from "
                        + address
                        + ": "
                        + (failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
                                ? "timed out"
                                : LogText.of(
                                        Objects.requireNonNullElse(
                                                cause.getMessage(), "the connection was closed"),
                                        200)));
    }

    @Override
    public Primary.State steer(Primary.Action action, String argument) {
        var request =
                SteerSiteRequest.newBuilder()
                        .setAction(TextForms.format(action))
                        .setArgument(argument)
                        .build();
        SiteState state =
                call(
                        action == Primary.Action.SETTLE ? PATIENCE : STEERING,
                        it -> it.steer(request));
        return SitePassCodec.decode(state);
    }

    @Override
    public List<FormerPrimary> formerPrimaries(Optional<String> standby, List<FormerPrimary> due) {
        FormerPrimaryList own = SitePassCodec.encode(standby, due);
        return call(STEERING, it -> SitePassCodec.decode(it.exchangeFormerPrimaries(own)));
    }

    @Override
    public Primary.Changes changes(Set<Integer> parts) {
        SiteChanges changes =
                call(
                        PATIENCE,
                        it ->
                                it.listChanges(
                                        SiteNumbers.newBuilder().addAllNumbers(parts).build()));
        return SitePassCodec.decode(changes);
    }

    @Override
    public void confirm(Primary.Confirmation pass) {
        call(PATIENCE, it -> it.confirm(SitePassCodec.encode(pass)));
    }

    @Override
    public Primary.Account account(AccountId account, Optional<EntryId> known, boolean withRecord) {
        var request = BatchCodec.encode(new Primary.Wanted(account, known, withRecord));
        SiteAccount found = call(PATIENCE, it -> it.fetchAccount(request));
        return SiteAccountCodec.decode(found);
    }

    @Override
    public Map<AccountId, Primary.Fetched> accounts(List<Primary.Wanted> wanted) {
        return call(PATIENCE, it -> BatchCodec.decode(it.fetchAccounts(BatchCodec.encode(wanted))));
    }

    @Override
    public AccountSnapshot snapshot(AccountId account, boolean isLatest) {
        var request =
                FetchSiteSnapshotRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setLatest(isLatest)
                        .build();
        SiteSnapshot found = call(PATIENCE, it -> it.fetchSnapshot(request));
        return SiteAccountCodec.decode(found);
    }

    @Override
    public void contents(
            AccountId account, List<EmailId> emails, Consumer<AccountPart.Content> out) {
        var request =
                FetchSiteContentsRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .addAllEmailIds(emails.stream().map(EmailId::value).toList())
                        .build();
        stream(it -> it.fetchContents(request), parts -> BatchCodec.decode(parts, out));
    }

    @Override
    public Optional<Octets> row(RecordKey key) {
        SiteRow row = call(PATIENCE, it -> it.fetchRow(SitePassCodec.encode(key)));
        return row.hasValue() ? Optional.of(OctetsCodec.decode(row.getValue())) : Optional.empty();
    }

    @Override
    public void keys(List<DirectorySlice> slices, Consumer<List<RecordKey>> out) {
        var request =
                SiteNumbers.newBuilder()
                        .addAllNumbers(slices.stream().map(DirectorySlice::index).toList())
                        .build();
        stream(
                it -> it.listKeys(request),
                keys ->
                        out.accept(
                                keys.getKeysList().stream().map(SitePassCodec::decode).toList()));
    }

    @Override
    public List<Primary.Summary> compare(List<Primary.Summary> own) {
        SiteKeys differing = call(PATIENCE, it -> it.compare(SitePassCodec.encode(own)));
        return SitePassCodec.decode(differing);
    }

    @Override
    public Survey survey(List<RecordKey> keys) {
        SiteKeys request =
                SitePassCodec.encode(keys.stream().map(Primary.Summary::absent).toList());
        return call(PATIENCE, it -> SurveyCodec.decode(it.survey(request)));
    }

    @Override
    public void markRescued(AccountId account) {
        call(PATIENCE, it -> it.markRescued(SitePassCodec.encode(RecordKey.of(account))));
    }

    @Override
    public synchronized void close() {
        connection.shutdownNow();
    }
}
