package io.culver.node.feature.transfer;

import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.upkeep.ChosenAccounts;
import io.culver.node.admin.upkeep.Handled;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.RemoteService;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Can be repeated. A task resumes with the account that it had not finished. */
@Description(
        name = "account move",
        right = Right.SYSTEM,
        task = true,
        text = {
            "Moves accounts with everything they have to another running Culver.",
            "Users can go on working until all messages are copied. Then the account accepts no more changes here, but can still be read until you delete it."
        })
public record MoveAccounts(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all,
        @Argument(
                        option = "--to",
                        text =
                                "The administration port of the other Culver, or a tunnel to it, as host:port.")
                Optional<String> to,
        @Argument(option = "--token", text = "The content of its file administration.token.")
                Optional<Secret> token,
        @Argument(
                        option = "--cancel",
                        text =
                                "Makes accounts accept changes here again. Only if users do not use them elsewhere. Mail clients load their mail anew.")
                boolean cancel,
        @Argument(option = "--replace", text = AccountMoves.Terms.REPLACE) boolean replace,
        @Argument(option = "--keep-rights", text = AccountMoves.Terms.KEEP_RIGHTS)
                boolean keepRights)
        implements Operation.WithProgress<TransferTopic, Handled> {

    /** The last line of a move of all accounts. */
    public static final String LEFT_BEHIND =
            "not moved, as they belong to no account: domains with their quotas, Sieve scripts for all users, groups, administrators, receivers of events";

    private static final Pattern TARGET = Pattern.compile("\\[?([\\w.:-]+)]?:([1-9][0-9]{0,4})");
    private static final int PORT_MAX = 65_535;

    public MoveAccounts {
        var _ = new ChosenAccounts(account, all);
        if (to.isPresent() == cancel || token.isPresent() == cancel) {
            throw new IllegalArgumentException("give either to and token, or cancel");
        }
        var _ = to.map(MoveAccounts::target);
        if (token.filter(it -> !TextForms.format(it).matches("[!-~]+")).isPresent()) {
            throw new IllegalArgumentException("token: not a token");
        }
    }

    private static InetSocketAddress target(String text) {
        Matcher parts = TARGET.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX) {
            throw new IllegalArgumentException("to: give host:port");
        }
        return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit(cancel ? "release-account" : "move-account");
    }

    @Override
    public Handled run(Call<TransferTopic> on, Consumer<Handled> progress) {

        var moves = new AccountMoves(OwnService.of(on));
        if (cancel) {
            return each(
                    on,
                    progress,
                    (name, _) -> {
                        var _ = moves.cancel(name);
                    });
        }
        var terms = new AccountMoves.Terms(replace, keepRights, on.caller().isOperator());
        ManagedChannel channel = connect(on, target(to.orElseThrow()));
        try {
            var other =
                    new RemoteService(
                            ClientInterceptors.intercept(
                                    channel,
                                    AdministrationToken.of(token.orElseThrow())
                                            .toClientInterceptor()));
            var isRecent = new AtomicBoolean();
            return each(
                    on,
                    progress,
                    (name, out) -> {
                        try {
                            if (!isRecent.get()) {
                                on.topic().requireRecent().accept(other.channel());
                                isRecent.set(true);
                            }
                            moves.moveTo(other, name, terms, it -> out.accept(News.counted(it)))
                                    .forEach(it -> out.accept(News.noted(it)));
                        } catch (StatusRuntimeException e) {
                            throw new MailException(
                                    MailError.CANNOT,
                                    "the target does not take accounts: "
                                            + e.getStatus().getCode());
                        }
                    });
        } finally {
            channel.shutdownNow();
        }
    }

    /**
     * Only this node may have a tunnel. One account at a time, so that a failure interrupts no
     * other move.
     */
    private Handled each(
            Call<TransferTopic> on,
            Consumer<Handled> progress,
            BiConsumer<LoginName, Consumer<News>> work) {
        var job =
                new AccountJob(
                        "move",
                        AccountJob.Kind.WAITING,
                        1,
                        (order, out) -> work.accept(order.login().orElseThrow(), out));
        return Handled.each(new ChosenAccounts(account, all), on, on.topic().all(), job, progress);
    }

    /** An administration port has no TLS, so the way to it must not lead through the Internet. */
    private static ManagedChannel connect(Call<TransferTopic> on, InetSocketAddress target) {
        InetAddress address = Outside.of(on).resolve(target.getHostString());
        if (new OutsideAddresses(List.of()).allows(address)) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.to: mail would cross the Internet unencrypted: give the near end of a tunnel");
        }
        return Grpc.newChannelBuilderForAddress(
                        address.getHostAddress(),
                        target.getPort(),
                        InsecureChannelCredentials.create())
                .proxyDetector(_ -> null)
                .build();
    }

    @Override
    public void print(Handled result, Output out) {
        result.notes().forEach(it -> out.line("dropped: %s", it));
        out.line("accounts %s: %d", cancel ? "that accept changes" : "moved", result.accounts());
        if (all && !cancel) {
            out.line("%s", LEFT_BEHIND);
        }
    }
}
