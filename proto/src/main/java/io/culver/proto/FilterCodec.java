package io.culver.proto;

import io.culver.model.FiledMessage;
import io.culver.model.NameForm;
import io.culver.model.ThreadId;
import io.culver.model.sieve.AccountNeeds;
import io.culver.model.sieve.FilterOffer;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.GlobalScripts;
import io.culver.proto.mailbox.v1.AccountFilter;
import io.culver.proto.mailbox.v1.FiledEmail;
import io.culver.proto.mailbox.v1.KnownGlobalScripts;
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
        account.global()
                .ifPresent(it ->
                        message.getGlobalBuilder()
                                .setVersion(it.version())
                                .setBefore(it.before())
                                .setAfter(it.after()));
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
                Set.copyOf(message.getSeenList()),
                message.hasGlobal() ? Optional.of(decode(message.getGlobal())) : Optional.empty());
    }

    private static GlobalScripts decode(AccountFilter.Global message) {
        return new GlobalScripts(message.getVersion(), message.getBefore(), message.getAfter());
    }

    public static KnownGlobalScripts encode(FilterOffer offer) {
        return KnownGlobalScripts.newBuilder()
                .setVersion(offer.globalVersion())
                .setNeedsFilter(offer.isNeeded())
                .setNeedsMailboxes(offer.needs().mailboxes())
                .setNeedsIncluded(offer.needs().scripts())
                .build();
    }

    public static FilterOffer decode(KnownGlobalScripts message) {
        return new FilterOffer(
                message.getVersion(),
                message.getNeedsFilter(),
                new AccountNeeds(message.getNeedsMailboxes(), message.getNeedsIncluded()));
    }

    public static FiledEmail encode(FiledMessage it) {
        return FiledEmail.newBuilder()
                .setEmailId(it.email().value())
                .setThreadId(it.thread().value())
                .setInternalDate(InternalDateCodec.encode(it.internalDate()))
                .build();
    }

    public static Optional<FiledMessage> decode(FiledEmail it) {
        return it.getEmailId() == 0
                ? Optional.empty()
                : Optional.of(
                        new FiledMessage(
                                NumberCodec.emailId(it.getEmailId()),
                                new ThreadId(it.getThreadId()),
                                InternalDateCodec.decode(it.getInternalDate())));
    }
}
