package io.culver.proto;

import io.culver.model.MailboxId;
import io.culver.model.SearchCriteria;
import io.culver.model.SortCriterion;
import io.culver.model.SortOrder;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import io.culver.proto.mailbox.v1.EmailMailboxesResponse;
import io.culver.proto.mailbox.v1.EmailSelection;
import io.culver.proto.mailbox.v1.GetEmailsResponse;
import java.util.Collection;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/** Queries, emails and mailboxes of the service Emails. */
public final class EmailCodec {
    private EmailCodec() {}

    /**
     * Encodes a query.
     *
     * @param mailboxes returns the stored id of a mailbox
     */
    public static EmailSelection encode(EmailQuery query, LongUnaryOperator mailboxes) {
        var message =
                EmailSelection.newBuilder()
                        .setFilter(encode(query.filter(), mailboxes))
                        .setCollapseThreads(query.collapsesThreads());
        for (EmailQuery.Order order : query.sort()) {
            message.addSort(encodeOrder(order));
        }
        return message.build();
    }

    private static EmailSelection.Order.Builder encodeOrder(EmailQuery.Order order) {
        var message = EmailSelection.Order.newBuilder();
        return switch (order) {
            case EmailQuery.ByKey(var key, var isReverse) -> {
                var sort = new SortOrder(List.of(new SortCriterion(key, isReverse)));
                yield message.setKey(SortCodec.encode(sort).getFirst());
            }
            case EmailQuery.ByKeyword(var keyword, var isReverse) ->
                    message.setKeyword(encode(keyword)).setReverseKeyword(isReverse);
        };
    }

    private static EmailSelection.Filter encode(EmailFilter filter, LongUnaryOperator mailboxes) {
        var message = EmailSelection.Filter.newBuilder();
        return (switch (filter) {
                    case EmailFilter.Group group -> message.setGroup(encodeGroup(group, mailboxes));
                    case EmailFilter.InMailbox(var id) ->
                            message.setInMailbox(mailboxes.applyAsLong(id.value()));
                    case EmailFilter.InOtherThan(var ids) ->
                            message.setInOtherThan(encodeIds(ids, mailboxes));
                    case EmailFilter.ReceivedBefore(var second) -> message.setBeforeSecond(second);
                    case EmailFilter.SmallerThan(var octets) -> message.setSmallerThan(octets);
                    case EmailFilter.Keyword it -> message.setKeyword(encode(it));
                    case EmailFilter.HasAttachment _ -> message.setHasAttachment(true);
                    case EmailFilter.Text(var wanted) ->
                            message.setText(CriteriaCodec.encode(wanted));
                })
                .build();
    }

    private static EmailSelection.Group.Builder encodeGroup(
            EmailFilter.Group group, LongUnaryOperator mailboxes) {
        var message = EmailSelection.Group.newBuilder().setOperator(group.operator().name());
        for (EmailFilter condition : group.conditions()) {
            message.addConditions(encode(condition, mailboxes));
        }
        return message;
    }

    private static EmailSelection.MailboxIds.Builder encodeIds(
            Collection<MailboxId> ids, LongUnaryOperator mailboxes) {
        var message = EmailSelection.MailboxIds.newBuilder();
        for (MailboxId id : ids) {
            message.addIds(mailboxes.applyAsLong(id.value()));
        }
        return message;
    }

    private static EmailSelection.Keyword encode(EmailFilter.Keyword it) {
        return EmailSelection.Keyword.newBuilder()
                .setFlag(it.flag().name())
                .setScope(it.scope().name())
                .build();
    }

    public static GetEmailsResponse.Row encode(EmailRow it) {
        return GetEmailsResponse.Row.newBuilder()
                .setEmailId(it.id().value())
                .setThreadId(it.thread().value())
                .addAllMailboxIds(it.mailboxes().stream().map(MailboxId::value).toList())
                .setKeywords(FlagCodec.encode(it.keywords()))
                .setOctets(it.size())
                .setReceivedSecond(it.received())
                .build();
    }

    public static EmailMailboxesResponse.Counted encode(EmailMailbox it) {
        return EmailMailboxesResponse.Counted.newBuilder()
                .setListed(MailboxCodec.encode(it.listed()))
                .setParentId(it.parent().map(MailboxId::value).orElse(0L))
                .setSortOrder(it.sortOrder())
                .setEmails(it.counts().emails())
                .setUnreadEmails(it.counts().unreadEmails())
                .setThreads(it.counts().threads())
                .setUnreadThreads(it.counts().unreadThreads())
                .build();
    }

    /** Fails with {@code INVALID}, also beyond the {@link EmailLimits}. */
    public static EmailQuery decode(EmailSelection message) {
        EmailQuery query = Malformed.unless(() -> decodeUnbounded(message), "malformed query");
        if (query.sort().size() > EmailLimits.COMPARATORS
                || query.filter().all().count() > EmailLimits.CONDITIONS) {
            throw Malformed.refusal("too large a query");
        }
        return query;
    }

    private static EmailQuery decodeUnbounded(EmailSelection message) {
        return new EmailQuery(
                decode(message.getFilter()),
                message.getSortList().stream().map(EmailCodec::decode).toList(),
                message.getCollapseThreads());
    }

    private static EmailQuery.Order decode(EmailSelection.Order message) {
        if (message.hasKeyword()) {
            return new EmailQuery.ByKeyword(
                    decode(message.getKeyword()), message.getReverseKeyword());
        }
        SortCriterion it = SortCodec.decode(List.of(message.getKey())).criteria().getFirst();
        return new EmailQuery.ByKey(it.key(), it.isReverse());
    }

    private static EmailFilter decode(EmailSelection.Filter message) {
        return switch (message.getKindCase()) {
            case GROUP ->
                    new EmailFilter.Group(
                            EmailFilter.Operator.valueOf(message.getGroup().getOperator()),
                            message.getGroup().getConditionsList().stream()
                                    .map(EmailCodec::decode)
                                    .toList());
            case IN_MAILBOX ->
                    new EmailFilter.InMailbox(NumberCodec.mailboxId(message.getInMailbox()));
            case IN_OTHER_THAN ->
                    new EmailFilter.InOtherThan(
                            message.getInOtherThan().getIdsList().stream()
                                    .map(NumberCodec::mailboxId)
                                    .collect(Collectors.toSet()));
            case BEFORE_SECOND -> new EmailFilter.ReceivedBefore(message.getBeforeSecond());
            case SMALLER_THAN -> new EmailFilter.SmallerThan(message.getSmallerThan());
            case KEYWORD -> decode(message.getKeyword());
            case HAS_ATTACHMENT -> new EmailFilter.HasAttachment();
            case TEXT -> {
                if (CriteriaCodec.decode(message.getText()) instanceof SearchCriteria.OfText it) {
                    yield new EmailFilter.Text(it);
                }
                throw Malformed.refusal("not a text");
            }
            case KIND_NOT_SET -> throw Malformed.refusal("unknown filter");
        };
    }

    private static EmailFilter.Keyword decode(EmailSelection.Keyword message) {
        return new EmailFilter.Keyword(
                FlagCodec.flag(message.getFlag()), EmailFilter.Scope.valueOf(message.getScope()));
    }

    public static ObjectChanges.Type type(String name) {
        return Malformed.unless(() -> ObjectChanges.Type.valueOf(name), "unknown type");
    }
}
