package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.model.ListedMailbox;
import io.culver.model.LoginName;
import io.culver.model.MessageRow;
import io.culver.model.Release;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.Responses;
import io.culver.proto.RowCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.ListPastResponse;
import io.culver.proto.mailbox.v1.ReadPastRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The mailboxes and messages that an account had at a time. */
public final class PastMail {
    private final Map<ListedMailbox, List<ListPastResponse>> mailboxes = new LinkedHashMap<>();

    /** Fails with {@code NO_SUCH_ACCOUNT}; {@code CANNOT} if the time is not retained. */
    public PastMail(ServiceConnection client, LoginName login, Instant time) {
        Responses.takeAll(
                AccountMovesGrpc.newBlockingV2Stub(client.channel()).listPast(request(login, time)),
                ServiceCalls.SILENCE,
                it ->
                        mailboxes
                                .computeIfAbsent(
                                        MailboxCodec.decode(it.getMailbox()),
                                        _ -> new ArrayList<>())
                                .add(it));
    }

    static ReadPastRequest request(LoginName login, Instant time) {
        return ReadPastRequest.newBuilder()
                .setLogin(login.value())
                .setTime(time.toEpochMilli())
                .setTakesMark(Release.latest().number())
                .build();
    }

    public AccountId account() {
        return IdCodec.accountId(mailboxes.values().iterator().next().getFirst().getAccountId());
    }

    public List<ListedMailbox> mailboxes() {
        return List.copyOf(mailboxes.keySet());
    }

    public List<MessageRow> rows(ListedMailbox mailbox) {
        return mailboxes.getOrDefault(mailbox, List.of()).stream()
                .filter(ListPastResponse::hasRows)
                .flatMap(it -> RowCodec.decode(it.getRows()).stream())
                .toList();
    }
}
