package io.culver.proto;

import io.culver.model.NameForm;
import io.culver.model.sieve.FilteredAccount;
import io.culver.proto.mailbox.v1.AccountFilter;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What is needed to filter a message for an account. */
public final class FilterCodec {
    private FilterCodec() {}

    public static AccountFilter encode(FilteredAccount account) {
        var message =
                AccountFilter.newBuilder()
                        .setScript(account.script())
                        .setNameForm(account.nameForm().map(NameForm::text).orElse(""))
                        .setMailbox(account.mailbox().value())
                        .addAllSeen(account.seen());
        account.included()
                .forEach((name, text) -> message.addIncludedBuilder().setName(name).setText(text));
        account.mailboxes().forEach(it -> message.addMailboxes(MailboxCodec.encode(it)));
        return message.build();
    }

    public static FilteredAccount decode(AccountFilter message) {
        return new FilteredAccount(
                message.getScript(),
                message.getIncludedList().stream()
                        .collect(
                                Collectors.toMap(
                                        AccountFilter.Script::getName,
                                        AccountFilter.Script::getText)),
                message.getMailboxesList().stream().map(MailboxCodec::decode).toList(),
                Optional.of(message.getNameForm()).filter(it -> !it.isEmpty()).map(NameForm::parse),
                NameCodec.mailboxName(message.getMailbox()),
                Set.copyOf(message.getSeenList()));
    }
}
