package io.culver.proto;

import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.email.EmailPatch;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.SetError;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.SetEmailsRequest;
import io.culver.proto.mailbox.v1.SetRefusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes of the service Emails. The functions translate the ids that a user sees into stored
 * ones.
 */
public final class EmailChangeCodec {
    private EmailChangeCodec() {}

    public static SetRefusal encode(SetError it) {
        return SetRefusal.newBuilder()
                .setType(it.type())
                .setDescription(String.valueOf(it.getMessage()))
                .addAllNames(it.names())
                .setLimit(it.limit())
                .build();
    }

    public static SetError decode(SetRefusal it) {
        return new SetError(it.getType(), it.getDescription(), it.getNamesList(), it.getLimit());
    }

    public static SetEmailsRequest.Patch encode(
            EmailPatch it, long email, Function<MailboxId, Long> stored) {
        return SetEmailsRequest.Patch.newBuilder()
                .setEmailId(email)
                .setDestroys(it.destroys())
                .setReplacesKeywords(it.keywords().replaces())
                .setAddedKeywords(FlagCodec.encode(Flags.copyOf(it.keywords().added())))
                .setRemovedKeywords(FlagCodec.encode(Flags.copyOf(it.keywords().removed())))
                .setReplacesMailboxes(it.mailboxes().replaces())
                .addAllAddedMailboxes(it.mailboxes().added().stream().map(stored).toList())
                .addAllRemovedMailboxes(it.mailboxes().removed().stream().map(stored).toList())
                .build();
    }

    public static EmailPatch decode(SetEmailsRequest.Patch it) {
        return new EmailPatch(
                NumberCodec.emailId(it.getEmailId()),
                it.getDestroys(),
                new EmailPatch.Members<>(
                        it.getReplacesKeywords(),
                        Set.copyOf(FlagCodec.decode(it.getAddedKeywords()).toList()),
                        Set.copyOf(FlagCodec.decode(it.getRemovedKeywords()).toList())),
                new EmailPatch.Members<>(
                        it.getReplacesMailboxes(),
                        mailboxes(it.getAddedMailboxesList()),
                        mailboxes(it.getRemovedMailboxesList())));
    }

    public static Set<MailboxId> mailboxes(List<Long> ids) {
        return ids.isEmpty()
                ? Set.of()
                : ids.stream().map(NumberCodec::mailboxId).collect(Collectors.toSet());
    }

    public static EditMailboxesRequest.Edit encode(
            MailboxEdit it, Function<MailboxId, Long> stored) {
        var edit = EditMailboxesRequest.Edit.newBuilder().setKind(it.kind().name());
        it.id().map(stored).ifPresent(edit::setMailboxId);
        it.name().ifPresent(edit::setName);
        it.parent().ifPresent(parent -> edit.setParentId(parent.id().map(stored).orElse(0L)));
        it.role().ifPresent(edit::setRole);
        it.sortOrder().ifPresent(edit::setSortOrder);
        it.isSubscribed().ifPresent(edit::setIsSubscribed);
        return edit.build();
    }

    public static MailboxEdit decode(EditMailboxesRequest.Edit it) {
        return new MailboxEdit(
                Stream.of(MailboxEdit.Kind.values())
                        .filter(kind -> kind.name().equals(it.getKind()))
                        .findAny()
                        .orElseThrow(
                                () -> new MailException(MailError.INVALID, "unknown kind of edit")),
                mailbox(it.getMailboxId()),
                given(it.hasName(), it.getName()),
                given(it.hasParentId(), new MailboxEdit.Parent(mailbox(it.getParentId()))),
                given(it.hasRole(), it.getRole()),
                given(it.hasSortOrder(), it.getSortOrder()),
                given(it.hasIsSubscribed(), it.getIsSubscribed()));
    }

    private static Optional<MailboxId> mailbox(long id) {
        return given(id != 0, id).map(NumberCodec::mailboxId);
    }

    static <T> Optional<T> given(boolean isGiven, T value) {
        return isGiven ? Optional.of(value) : Optional.empty();
    }
}
