package io.culver.imap.extension.multisearch;

import static io.culver.imap.protocol.Signature.Trait.HOLDS_EXPUNGES;
import static io.culver.imap.protocol.Signature.Trait.OMITS_EXPUNGED;

import io.culver.imap.base.search.EsearchResponse;
import io.culver.imap.base.search.MailboxOrderContext;
import io.culver.imap.base.search.ResultNumbers;
import io.culver.imap.base.search.ReturnOptions;
import io.culver.imap.base.search.SearchArguments;
import io.culver.imap.base.search.SearchCorrelator;
import io.culver.imap.base.search.SearchModSeq;
import io.culver.imap.base.search.SearchProgram;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.store.Account;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchResult;
import io.culver.model.SearchedMailbox;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * ESEARCH: searches several mailboxes, and sends a response for each in which it finds messages.
 * RFC 7377 §2
 */
final class Esearch implements Command.Authenticated<Esearch.Request> {

    private final Grammar grammar;

    /**
     * @param grammar defines the search keys
     */
    Esearch(Grammar grammar) {
        this.grammar = grammar;
    }

    record Request(List<SearchSource> sources, SearchArguments search) {

        boolean isOfSelectedAlone() {
            return sources.equals(List.of(SearchSource.SELECTED));
        }

        ReturnOptions options() {
            return search.options().orElse(ReturnOptions.ALL);
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("ESEARCH", HOLDS_EXPUNGES, OMITS_EXPUNGED);
    }

    /** {@code "ESEARCH" [SP esearch-source-opts] [SP search-return-opts] SP search-program} */
    @Override
    public Request parse(ArgumentReader in) {
        List<SearchSource> sources = List.of(SearchSource.SELECTED);
        if (in.space().acceptKeyword("IN")) {
            sources = in.space().list(() -> SearchSource.parse(in));
            if (sources.isEmpty()) {
                throw in.error("mailboxes to search");
            }
            in.space();
        }
        Optional<ReturnOptions> options = ReturnOptions.accept(in, grammar);
        boolean namesCharset = in.isKeywordNext("CHARSET");
        var program = SearchProgram.parse(in, grammar.searchKeys());
        return new Request(
                sources,
                new SearchArguments(in.commandTag(), true, options, namesCharset, program));
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        SearchArguments search = request.search();
        if (search.saves() && !request.isOfSelectedAlone()) {
            return Reply.bad("SAVE requires a search of the selected mailbox only");
        }
        boolean needsSelected =
                request.sources().contains(SearchSource.SELECTED) || search.updates();
        if (needsSelected && !(state instanceof State.Selected)) {
            return Reply.bad("No mailbox selected");
        }
        return search.answer(
                state,
                out,
                keys ->
                        state instanceof State.Selected selected && request.isOfSelectedAlone()
                                ? searchSelected(request, keys, selected, out)
                                : searchMany(request, keys, state, out));
    }

    private static Reply searchSelected(
            Request request, SearchProgram.Keys keys, State.Selected selected, Responder out) {
        Session session = selected.session();
        MailboxView view = selected.view();
        SearchCriteria criteria =
                SearchArguments.limited(request.search().resolve(keys, view), view, session, out);
        MailboxMatches found =
                session.awaitRead(
                        out, _ -> MailboxMatches.search(selected.mailbox(), criteria, selected));
        return respond(List.of(found), request, keys, selected, out);
    }

    private static Reply searchMany(
            Request request, SearchProgram.Keys keys, State.LoggedIn state, Responder out) {
        Predicate<MailboxName> isNeeded =
                root -> request.sources().stream().anyMatch(it -> it.mayConcern(root));
        List<ListedMailbox> mailboxes =
                state.account().mailboxes(isNeeded).stream()
                        .filter(it -> isSearched(it, request.sources(), state))
                        .toList();
        if (mailboxes.size() > FrontendLimits.SEARCHED_MAILBOXES) {
            return Reply.no(
                    Code.LIMIT,
                    "More than " + FrontendLimits.SEARCHED_MAILBOXES + " mailboxes to search");
        }
        var scope = new SearchScope(mailboxes, state);
        List<MailboxMatches> all =
                state.session().awaitRead(out, progress -> scope.search(keys, progress));
        return respond(all, request, keys, state, out);
    }

    private static boolean isSearched(
            ListedMailbox mailbox, List<SearchSource> sources, State.LoggedIn state) {
        boolean isSelected =
                state instanceof State.Selected selected
                        && mailbox.id().filter(selected::isOf).isPresent();
        return mailbox.id().isPresent()
                && mailbox.rights().contains(Right.READ) // RFC 7377 §2.2
                && (sources.stream().anyMatch(source -> source.contains(mailbox))
                        || (sources.contains(SearchSource.SELECTED) && isSelected));
    }

    private static Reply respond(
            List<MailboxMatches> all,
            Request request,
            SearchProgram.Keys keys,
            State.LoggedIn state,
            Responder out) {
        all.forEach(found -> send(found, request, keys, state.account(), out));
        if (state instanceof State.Selected selected) {
            all.stream()
                    .filter(found -> selected.isOf(found.mailbox().id()))
                    .forEach(found -> keep(found, request, selected.view(), out));
        }
        return Reply.ok("ESEARCH completed");
    }

    /** Sends an ESEARCH response, unless nothing was found in the mailbox. RFC 7377 §2.1 */
    private static void send(
            MailboxMatches found,
            Request request,
            SearchProgram.Keys keys,
            Account account,
            Responder out) {
        ReturnOptions options = request.options();
        if (found.uids().isEmpty() || !options.hasResponse()) {
            return;
        }
        SearchResult result = found.mailbox().result();
        out.send(
                new EsearchResponse(
                        correlator(found, request),
                        true,
                        options,
                        ResultNumbers.byUid(found.uids()),
                        request.search().scores(found.uids(), result.relevancy()),
                        SearchModSeq.of(
                                keys,
                                options.saved(found.uids()),
                                result.uids().size(),
                                result.highest(),
                                criteria -> searchAgain(found.mailbox(), criteria, account))));
    }

    /** Searches the mailbox again. If it has been deleted since, returns the earlier result. */
    private static SearchResult searchAgain(
            SearchedMailbox mailbox, SearchCriteria criteria, Account account) {
        return account
                .search(new LinkedHashMap<>(Map.of(mailbox.id(), mailbox.name())), criteria)
                .stream()
                .findFirst()
                .orElse(mailbox)
                .result();
    }

    /** Only the result of the selected mailbox is saved and kept up to date. RFC 7377 §2.2 */
    private static void keep(
            MailboxMatches found, Request request, MailboxView view, Responder out) {
        // Before the command ends, the client must receive all changes that the search included.
        view.sync().expect(found.mailbox().at());
        request.search().save(found.uids(), view);
        if (request.search().updates()) {
            view.searches()
                    .add(
                            new MailboxOrderContext(
                                    correlator(found, request),
                                    true,
                                    found.criteria(),
                                    found.uids(),
                                    request.options().newResults(view)),
                            out);
        }
    }

    private static SearchCorrelator correlator(MailboxMatches found, Request request) {
        return SearchCorrelator.of(
                request.search().tag(), found.mailbox().name(), found.mailbox().uidValidity());
    }
}
