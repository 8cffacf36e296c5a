package io.culver.http.console.page;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.hold.ApproveRequest;
import io.culver.node.feature.hold.KeptAccount;
import io.culver.node.feature.hold.ListHolds;
import io.culver.node.feature.hold.OpenRequest;
import io.culver.node.feature.hold.ReleaseHold;
import io.culver.node.feature.hold.ShowHold;
import io.culver.node.feature.hold.WithdrawRequest;
import io.culver.node.feature.hold.evidence.ExportHold;
import io.culver.node.feature.hold.evidence.Query;
import io.culver.node.feature.hold.evidence.SearchHold;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Legal holds. For all but officers, these paths do not exist. */
public final class HoldsPage {
    private static final Route.Page SHOW = forOfficers(HoldsPage::show);

    static final List<Route> ROUTES =
            List.of(
                    Route.get("/holds", SHOW),
                    change("/holds/add", HoldsPage::add),
                    change(
                            "/holds/release",
                            Confirmation.before("hold-release", "matter", HoldsPage::release)),
                    change(
                            "/holds/search",
                            it -> ask(it, SearchHold.of(matter(it), query(it.form())))),
                    change(
                            "/holds/export",
                            it -> ask(it, ExportHold.of(matter(it), query(it.form())))),
                    change("/holds/approve", HoldsPage::approve),
                    change("/holds/withdraw", HoldsPage::withdraw),
                    change("/holds/run", HoldsPage::runApproved));

    private HoldsPage() {}

    private static Route change(String path, Route.Page page) {
        return Route.post(path, forOfficers(page), SHOW);
    }

    private static Route.Page forOfficers(Route.Page page) {
        return visit -> {
            if (!visit.has(Right.HOLDS)) {
                throw Failure.of(404, "error.no-page").refusal();
            }
            return page.answer(visit);
        };
    }

    private static Response show(Visit visit) {
        if (visit.form().text("matter").isPresent()) {
            return show(visit, matter(visit), List.of());
        }
        var list = new ListHolds(visit.form().text("after"), Optional.of(Listing.SIZE));
        return visit.show("holds", Map.of("page", visit.run(list)));
    }

    private static Response show(Visit visit, MatterName matter, List<String> warnings) {
        return visit.show(
                "matter", Map.of("shown", run(visit, new ShowHold(matter)), "warnings", warnings));
    }

    private static Response add(Visit visit) {
        Form form = visit.form();
        MatterName matter =
                form.text("matter").isPresent()
                        ? matter(visit)
                        : form.requiredTyped("name", MatterName::new);
        List<LoginName> names =
                form.requiredTyped("names", it -> words(it).stream().map(LoginName::new).toList());
        AddHold.Placed placed = run(visit, new AddHold(matter, names, words(form.entered("ids"))));
        return placed.warnings().isEmpty()
                ? done(placed.matter(), "hold-placed")
                : show(visit, placed.matter(), placed.warnings());
    }

    private static Response release(Visit visit) {
        List<String> ids = visit.form().all("id", String.class);
        return ask(visit, release(run(visit, new ShowHold(matter(visit))), ids));
    }

    /** Of all accounts, if there is no id. */
    private static ReleaseHold release(ShowHold.Shown matter, List<String> ids) {
        return new ReleaseHold(matter.matter(), names(matter, ids), ids);
    }

    private static Response approve(Visit visit) {
        run(visit, new ApproveRequest(matter(visit), request(visit)));
        return done(matter(visit), "hold-approved");
    }

    private static Response withdraw(Visit visit) {
        run(visit, new WithdrawRequest(matter(visit), request(visit)));
        return done(matter(visit), "hold-withdrawn");
    }

    /** Takes the arguments from the request, as the approval holds for exactly those. */
    private static Response runApproved(Visit visit) {
        ShowHold.Shown shown = run(visit, new ShowHold(matter(visit)));
        OpenRequest request =
                shown.requests().stream()
                        .filter(it -> it.request() == request(visit))
                        .findAny()
                        .orElseThrow(() -> Failure.of(404, "holds.no-request").refusal());
        return ask(
                visit,
                switch (request.purpose()) {
                    case RELEASE -> release(shown, request.accounts());
                    case SEARCH -> SearchHold.of(shown.matter(), query(request));
                    case EXPORT -> ExportHold.of(shown.matter(), query(request));
                });
    }

    /** Does what needs four eyes. The refusal that makes a request is no failure here. */
    private static Response ask(Visit visit, Operation<?, ?> operation) {
        try {
            if (operation.isTask()) {
                return TasksPage.start(visit, operation);
            }
            visit.run(operation);
            return done(matter(visit), "hold-released");
        } catch (MailException refusal) {
            if (refusal.reason() instanceof Reason.Unapproved) {
                return done(matter(visit), "hold-requested");
            }
            throw named(refusal);
        }
    }

    @CanIgnoreReturnValue
    private static <R extends Record> R run(Visit visit, Operation<?, R> operation) {
        try {
            return visit.run(operation);
        } catch (MailException refusal) {
            throw named(refusal);
        }
    }

    /** Only the node's words say which matter, account or request is unknown. */
    private static RuntimeException named(MailException refusal) {
        return refusal.error() == MailError.NO_SUCH_ACCOUNT
                ? Failure.of(404, "holds.unknown")
                        .withDetail(String.valueOf(refusal.getMessage()))
                        .refusal()
                : refusal;
    }

    /** The names of those of a matter's accounts that have these ids. */
    public static List<LoginName> names(ShowHold.Shown matter, List<String> ids) {
        Set<String> wanted = Set.copyOf(ids);
        return matter.accounts().stream()
                .filter(it -> wanted.contains(it.id()))
                .map(KeptAccount::account)
                .toList();
    }

    /** The criteria of a request to search or export. */
    public static Query query(OpenRequest request) {
        return RecordJson.readResult(Query.class, request.arguments());
    }

    /** The values of the criteria that are given, by the keys of their labels. */
    public static List<Map.Entry<String, List<?>>> criteria(Query query) {
        Stream<Map.Entry<String, List<?>>> all =
                Stream.of(
                        Map.entry("holds.custodians", query.custodians()),
                        Map.entry("holds.since", query.since().stream().toList()),
                        Map.entry("holds.before", query.before().stream().toList()),
                        Map.entry("holds.from", query.from()),
                        Map.entry("holds.to", query.to()),
                        Map.entry("holds.address", query.address()),
                        Map.entry("holds.subject", query.subject()),
                        Map.entry("holds.text", query.text()));
        return all.filter(it -> !it.getValue().isEmpty()).toList();
    }

    private static Query query(Form form) {
        Function<String, List<String>> text = it -> form.text(it).stream().toList();
        return new Query(
                words(form.entered("custodians")),
                beginning(form, "since"),
                beginning(form, "before"),
                addresses(form.entered("from")),
                addresses(form.entered("to")),
                addresses(form.entered("address")),
                text.apply("subject"),
                text.apply("text"),
                form.has("withDocuments"));
    }

    private static Optional<Instant> beginning(Form form, String day) {
        return form.date(day).map(it -> it.atStartOfDay(form.zone()).toInstant());
    }

    /** A name can have spaces and commas, so only addresses are taken apart. */
    private static List<String> addresses(String text) {
        String separator =
                text.indexOf('@') == text.lastIndexOf('@')
                        ? ";"
                        : "[,;]|(?<=\\.\\w{1,63})\\s+(?=\\S*@)";
        return Stream.of(text.split(separator, -1))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[\\s,]+", -1)).filter(it -> !it.isEmpty()).toList();
    }

    private static MatterName matter(Visit visit) {
        return visit.form().requiredTyped("matter", MatterName::new);
    }

    private static long request(Visit visit) {
        return visit.form().number("request").orElseThrow(() -> Form.missing("request"));
    }

    private static Response done(MatterName matter, String notice) {
        return Response.seeOther(Link.to("/holds", "matter", matter, "done", notice));
    }
}
