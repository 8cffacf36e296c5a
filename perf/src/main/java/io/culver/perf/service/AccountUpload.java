package io.culver.perf.service;

import io.culver.model.NewAccount;
import io.culver.proto.NewAccountCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddAccountsRequest;
import io.culver.proto.mailbox.v1.AddAccountsResponse;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.standalone.administration.AdministrationClient;
import java.util.ArrayList;
import java.util.List;

/** Adds many accounts, by a call that earlier versions have, too. */
public final class AccountUpload {
    /**
     * As many as the service adds at once: a busy one hashes their passwords within the deadline.
     */
    private static final int PER_CALL = 100;

    private final AdministrationClient client;
    private final Refusals refusals;
    private final List<Waiting> waiting = new ArrayList<>();
    private int added;
    private int existed;

    /** Receives the accounts that the service refused, with their lines in the file. */
    @FunctionalInterface
    public interface Refusals {
        void refused(long line, String account, String reason);
    }

    private record Waiting(long line, NewAccount account) {}

    public AccountUpload(AdministrationClient client, Refusals refusals) {
        this.client = client;
        this.refusals = refusals;
    }

    /** Adds an account. It is sent when enough accounts are waiting, or by {@link #flush}. */
    public void add(long line, NewAccount account) {
        waiting.add(new Waiting(line, account));
        if (waiting.size() == PER_CALL) {
            flush();
        }
    }

    /** Sends the accounts that have not been sent yet. */
    public void flush() {
        var request = AddAccountsRequest.newBuilder();
        waiting.forEach(it -> request.addAccounts(NewAccountCodec.encode(it.account)));
        AddAccountsResponse response =
                ServiceCalls.change(() -> calls().addAccounts(request.build()));
        for (int i = 0; i < waiting.size(); i++) {
            count(waiting.get(i), response.getResults(i));
        }
        waiting.clear();
    }

    private void count(Waiting sent, AddAccountsResponse.Result result) {
        switch (result.getKind()) {
            case ADDED -> added++;
            case EXISTED -> existed++;
            case REFUSED, KIND_UNSPECIFIED, UNRECOGNIZED ->
                    refusals.refused(sent.line, sent.account.login().value(), result.getReason());
        }
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.UPLOAD);
    }

    /** The number of accounts that were added. */
    public int added() {
        return added;
    }

    /** The number of accounts that existed before. */
    public int existed() {
        return existed;
    }
}
