package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.MailError;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.model.Optionals;
import io.culver.proto.MailboxCodec;
import io.culver.proto.mailbox.v1.StatusRequest;
import io.culver.proto.mailbox.v1.StatusResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the status of an account's mailboxes. */
record GrpcStatuses(AccountCalls account) {
    MailboxStatus of(MailboxName name) {
        return account.view()
                .show(
                        MailboxCodec.decode(
                                call(request().setName(account.view().toStored(name).value()))
                                        .getStatus()));
    }

    /** Leaves out mailboxes that do not exist, or that the user may not read. */
    Map<MailboxName, MailboxStatus> of(List<MailboxName> names) {
        Map<MailboxName, MailboxStatus> all = new HashMap<>();
        for (int first = 0; first < names.size(); first += FrontendLimits.STATUSES) {
            int end = Math.min(names.size(), first + FrontendLimits.STATUSES);
            addTo(all, names.subList(first, end));
        }
        return all;
    }

    private void addTo(Map<MailboxName, MailboxStatus> all, List<MailboxName> names) {
        StatusRequest.Builder request = request();
        names.forEach(it -> request.addNames(account.view().toStored(it).value()));
        List<StatusResponse.Found> found =
                Optionals.unless(
                                MailError.NO_SUCH_MAILBOX,
                                MailError.PERMISSION_DENIED,
                                () -> call(request))
                        .map(StatusResponse::getFoundList)
                        .orElse(List.of());
        for (int i = 0; i < found.size(); i++) {
            if (found.get(i).hasStatus()) {
                all.put(
                        names.get(i),
                        account.view().show(MailboxCodec.decode(found.get(i).getStatus())));
            }
        }
    }

    private StatusRequest.Builder request() {
        return StatusRequest.newBuilder().setAccountId(account.id());
    }

    private StatusResponse call(StatusRequest.Builder request) {
        return account.calls().read(() -> account.mailboxes().status(request.build()));
    }
}
