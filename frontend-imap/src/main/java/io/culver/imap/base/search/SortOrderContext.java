package io.culver.imap.base.search;

import io.culver.imap.base.search.ContextUpdate.Edit;
import io.culver.imap.base.search.ContextUpdate.Kind;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.SearchContext;
import io.culver.imap.protocol.State;
import io.culver.model.MailException;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps the result of SORT up to date, with the positions of added and removed messages. A result
 * is not kept up to date if it is too large, or if its sort keys can change, as relevancy can. RFC
 * 5267 §4.3.3
 */
public final class SortOrderContext implements SearchContext {

    private final SearchCorrelator correlator;
    private final boolean isUid;
    private final boolean hasConstantOrder;
    private final Function<State.Selected, List<Uid>> sort;
    private final NewResultsFetcher newResults;

    /** The result as the client knows it. */
    private List<Uid> result;

    /**
     * @param hasConstantOrder whether the sort keys of a message never change
     * @param sort runs the SORT again
     * @param result the result that the client has received
     */
    public SortOrderContext(
            SearchCorrelator correlator,
            boolean isUid,
            boolean hasConstantOrder,
            Function<State.Selected, List<Uid>> sort,
            List<Uid> result,
            NewResultsFetcher newResults) {
        this.correlator = correlator;
        this.isUid = isUid;
        this.hasConstantOrder = hasConstantOrder;
        this.sort = sort;
        this.result = result;
        this.newResults = newResults;
    }

    @Override
    public String tag() {
        return correlator.tag();
    }

    @Override
    public boolean isUid() {
        return isUid;
    }

    @Override
    public boolean canUpdate() {
        return hasConstantOrder && result.size() <= FrontendLimits.SORT_CONTEXT_RESULTS;
    }

    @Override
    public void update(State.Selected selected, Responder out) {
        MailboxView view = selected.view();
        List<Uid> now;
        try {
            now = sort.apply(selected).stream().filter(view::contains).toList();
        } catch (MailException _) {
            return; // the client keeps the old result; the next update includes this change
        }
        UidSet present = UidSet.copyOf(now);
        newResults.send(present.minus(UidSet.copyOf(result)), selected, out);
        remove(uid -> !present.contains(uid), view, out);
        UidSet before = UidSet.copyOf(result);
        send(Kind.ADDTO, runs(now, uid -> !before.contains(uid)), view, out);
        result = now;
    }

    @Override
    public void expunge(UidSet gone, MailboxView view, Responder out) {
        remove(gone::contains, view, out);
    }

    /** Removes from the end, so that the positions of earlier messages stay valid. */
    private void remove(Predicate<Uid> isGone, MailboxView view, Responder out) {
        send(Kind.REMOVEFROM, runs(result, isGone).reversed(), view, out);
        result = result.stream().filter(isGone.negate()).toList();
    }

    /** Adjacent messages of the result, and the position of the first, from 1. */
    private record Run(int position, List<Uid> uids) {}

    private static List<Run> runs(List<Uid> result, Predicate<Uid> filter) {
        List<Run> runs = new ArrayList<>();
        boolean continues = false;
        for (int i = 0; i < result.size(); i++) {
            boolean matches = filter.test(result.get(i));
            if (matches && !continues) {
                runs.add(new Run(i + 1, new ArrayList<>()));
            }
            if (matches) {
                runs.getLast().uids().add(result.get(i));
            }
            continues = matches;
        }
        return runs;
    }

    private void send(Kind kind, List<Run> runs, MailboxView view, Responder out) {
        if (!runs.isEmpty()) {
            List<Edit> edits =
                    runs.stream()
                            .map(run ->
                                    new Edit(
                                            run.position(),
                                            ResultNumbers.inOrder(run.uids(), isUid, view)))
                            .toList();
            out.send(new ContextUpdate(correlator, isUid, kind, edits));
        }
    }
}
