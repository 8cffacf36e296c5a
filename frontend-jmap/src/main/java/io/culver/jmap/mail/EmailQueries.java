package io.culver.jmap.mail;

import io.culver.jmap.core.Given;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.message.EmailKeywords;
import io.culver.model.DomainSpelling;
import io.culver.model.MailError;
import io.culver.model.MailboxId;
import io.culver.model.PortableAddresses;
import io.culver.model.SearchCriteria;
import io.culver.model.SortKey;
import io.culver.model.email.EmailFilter;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.ObjectIds;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code Email/query} and {@code Email/queryChanges}. RFC 8621 §4.4, §4.5 */
final class EmailQueries {
    static final Map<String, SortKey> KEYS =
            Map.of(
                    "receivedAt",
                    SortKey.ARRIVAL,
                    "size",
                    SortKey.SIZE,
                    "from",
                    SortKey.DISPLAYFROM,
                    "to",
                    SortKey.DISPLAYTO,
                    "subject",
                    SortKey.SUBJECT,
                    "sentAt",
                    SortKey.DATE);
    static final Map<String, EmailFilter.Scope> SCOPES =
            Map.of(
                    "hasKeyword",
                    EmailFilter.Scope.EMAIL,
                    "someInThreadHaveKeyword",
                    EmailFilter.Scope.SOME_IN_THREAD,
                    "allInThreadHaveKeyword",
                    EmailFilter.Scope.ALL_IN_THREAD);

    /** A phrase in either kind of quotes, or a word. */
    private static final Pattern TERM =
            Pattern.compile(
                    "\"((?:[^\"\\\\]++|\\\\.)*+)\"|'((?:[^'\\\\]++|\\\\.)*+)'|\\S+",
                    Pattern.UNICODE_CHARACTER_CLASS);

    private static final Set<String> ADDRESS_FIELDS = Set.of("from", "to", "cc", "bcc");

    private static final int TEXT_MAX = 1_000;

    private EmailQueries() {}

    static JsonNode query(MailCall call) {
        call.arguments().allow(MailCall.QUERY + " collapseThreads");
        EmailQuery query = parse(call);
        var window =
                new EmailQuery.Window(
                        call.anchor()
                                .map(it ->
                                        ObjectIds.email(it).orElseThrow(MailCall::anchorNotFound)),
                        call.offset(),
                        call.limit("limit", EmailLimits.QUERIED));
        EmailQuery.Page page =
                MethodError.naming(
                        Map.of(
                                MailError.NO_SUCH_MESSAGE,
                                "anchorNotFound",
                                MailError.LIMIT,
                                "unsupportedFilter"),
                        () -> call.account().query(query, window));
        return call.queried(
                call.state(),
                page.position(),
                page.total(),
                page.ids().stream().map(ObjectIds::of));
    }

    static JsonNode changes(MailCall call) {
        call.arguments().allow(MailCall.QUERY_CHANGES + " collapseThreads");
        EmailQuery query = parse(call);
        int most = call.limit("maxChanges", Integer.MAX_VALUE);
        String since = call.sinceQueryState();
        if (since.equals(call.state()) && !call.arguments().has("calculateTotal")) {
            return call.spliced(0, Stream.empty(), Map.of());
        }
        EmailQuery.Splices splices =
                MethodError.naming(
                        Map.of(
                                MailError.CANNOT,
                                "cannotCalculateChanges",
                                MailError.TOO_BIG,
                                most > EmailLimits.QUERIED
                                        ? "cannotCalculateChanges"
                                        : "tooManyChanges",
                                MailError.LIMIT,
                                "unsupportedFilter"),
                        () -> call.account().queryChanges(query, since, most));
        return call.spliced(
                splices.total(),
                splices.removed().stream().map(ObjectIds::of),
                splices.added().entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey, it -> ObjectIds.of(it.getValue()))));
    }

    static EmailQuery parse(MailCall call) {
        EmailFilter filter =
                new FilterTree<EmailFilter>(EmailQueries::condition, EmailFilter.Group::new)
                        .of(call.arguments());
        if (filter.all().count() > EmailLimits.CONDITIONS) {
            throw FilterTree.unsupported("The filter is too large");
        }
        return new EmailQuery(
                filter,
                call.sort().stream().map(EmailQueries::order).toList(),
                call.arguments().has("collapseThreads"));
    }

    private static EmailQuery.Order order(Given comparator) {
        String property = comparator.get("property").text();
        EmailFilter.Scope scope = SCOPES.get(property);
        SortKey key = KEYS.get(property);
        if (scope != null) {
            return new EmailQuery.ByKeyword(
                    keyword(comparator.get("keyword"), scope), MailCall.isReverse(comparator));
        }
        if (key == null) {
            throw new MethodError("unsupportedSort", "Emails cannot be sorted by " + property);
        }
        return new EmailQuery.ByKey(key, MailCall.isReverse(comparator));
    }

    private static EmailFilter condition(Given it) {
        return switch (it.name()) {
            case "inMailbox" ->
                    new EmailFilter.InMailbox(
                            ObjectIds.mailbox(it.id()).orElse(new MailboxId(Long.MAX_VALUE)));
            case "inMailboxOtherThan" ->
                    new EmailFilter.InOtherThan(
                            it.list().stream()
                                    .flatMap(id -> ObjectIds.mailbox(id.id()).stream())
                                    .collect(Collectors.toSet()));
            case "before" -> before(it);
            case "after" -> before(it).negated();
            case "maxSize" -> new EmailFilter.SmallerThan(it.unsigned());
            case "minSize" -> new EmailFilter.SmallerThan(it.unsigned()).negated();
            case "hasKeyword" -> keyword(it, EmailFilter.Scope.EMAIL);
            case "notKeyword" -> keyword(it, EmailFilter.Scope.EMAIL).negated();
            case "allInThreadHaveKeyword" -> keyword(it, EmailFilter.Scope.ALL_IN_THREAD);
            case "someInThreadHaveKeyword" -> keyword(it, EmailFilter.Scope.SOME_IN_THREAD);
            case "noneInThreadHaveKeyword" ->
                    keyword(it, EmailFilter.Scope.SOME_IN_THREAD).negated();
            case "hasAttachment" ->
                    it.bool()
                            ? new EmailFilter.HasAttachment()
                            : new EmailFilter.HasAttachment().negated();
            case "text" -> terms(it.text(), SearchCriteria.Text::new);
            case "body" -> terms(it.text(), SearchCriteria.Body::new);
            case "from", "to", "cc", "bcc", "subject" ->
                    terms(it.text(), text -> new SearchCriteria.Header(it.name(), text));
            case "header" -> header(it);
            default -> throw FilterTree.unsupported("There is no condition " + it.name());
        };
    }

    /** Mail is received at whole seconds. */
    private static EmailFilter before(Given time) {
        return new EmailFilter.ReceivedBefore(time.utcDate().minusNanos(1).getEpochSecond() + 1);
    }

    private static EmailFilter.Keyword keyword(Given it, EmailFilter.Scope scope) {
        return new EmailFilter.Keyword(EmailKeywords.parse(it), scope);
    }

    private static EmailFilter header(Given condition) {
        List<String> parts = condition.list().stream().map(Given::text).toList();
        if (parts.isEmpty() || parts.size() > 2 || !parts.getFirst().matches("[!-9;-~]{1,998}")) {
            throw condition.invalid("a field's name, and maybe a text");
        }
        return parts.size() == 1 || parts.getLast().isBlank()
                ? new EmailFilter.Text(new SearchCriteria.Header(parts.getFirst(), ""))
                : terms(parts.getLast(), text -> new SearchCriteria.Header(parts.getFirst(), text));
    }

    private static EmailFilter terms(String text, Function<String, SearchCriteria.OfText> place) {
        if (text.length() > TEXT_MAX) {
            throw FilterTree.unsupported("A text has more than " + TEXT_MAX + " characters");
        }
        return new EmailFilter.Group(
                EmailFilter.Operator.AND,
                searched(text).stream().map(it -> inAnySpelling(it, place)).toList());
    }

    /** Users type a domain in Unicode, and address fields have it with A-labels. */
    private static EmailFilter inAnySpelling(
            String term, Function<String, SearchCriteria.OfText> place) {
        SearchCriteria.OfText typed = place.apply(term);
        boolean isAddress =
                typed instanceof SearchCriteria.Header(var field, _)
                        ? ADDRESS_FIELDS.contains(field.toLowerCase(Locale.ROOT))
                        : term.contains("@");
        String portable =
                term.contains("@")
                        ? PortableAddresses.withAsciiDomain(term)
                        : DomainSpelling.ascii(term).orElse(term);
        if (!isAddress || portable.equals(term)) {
            return new EmailFilter.Text(typed);
        }
        return new EmailFilter.Group(
                EmailFilter.Operator.OR,
                List.of(new EmailFilter.Text(typed), new EmailFilter.Text(place.apply(portable))));
    }

    /** The words and phrases of a text. */
    static List<String> searched(String text) {
        return TERM.matcher(text).results().map(EmailQueries::term).toList();
    }

    private static String term(MatchResult match) {
        String phrase = match.group(match.group(1) == null ? 2 : 1);
        // Bulwark ends a word with a star to find longer ones, which each search does anyway.
        return phrase == null
                ? match.group().replaceFirst("(?<=[^*])\\*\\z", "")
                : phrase.replaceAll("\\\\(['\"\\\\])", "$1");
    }
}
