package io.culver.http.console.frame;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.culver.http.console.text.Words;
import io.culver.http.web.Backend;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.cluster.ShowOutage;
import io.culver.node.admin.domain.ShowLook;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.frame.access.ShowCaller;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.grpc.OperationsClient;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One request, as pages and templates see it. Pages about an account serve its user and support
 * alike: the field {@code account} names it, and without that it is the caller's own.
 */
public final class Visit {
    private static final TemplateEngine TEMPLATES =
            TemplateEngine.createPrecompiled(null, ContentType.Html, Visit.class.getClassLoader());

    private final Request request;
    private final Backend backend;
    private final OperationsClient client;
    private final Preferences preferences;
    private final Words words;
    private Form form;
    private Optional<ShowLook.Look> look = Optional.empty();
    private Optional<ShowCaller.Shown> caller = Optional.empty();
    private Optional<Failure> failure = Optional.empty();

    public Visit(Request request, Backend backend, Instant now) {
        this.request = request;
        this.backend = backend;
        this.client = backend.client(request, Cookie.LOGIN.in(request));
        this.preferences = Preferences.in(request);
        this.words = preferences.words(request, now);
        this.form = new Form(request.query(), words.zone());
    }

    /** Reads the body of a form. */
    public void readForm() {
        form = Form.of(request, words.zone());
    }

    /** Asks a mailbox node who the {@link #caller} is. */
    public boolean isLoggedIn() {
        try {
            caller = Cookie.LOGIN.in(request).map(_ -> client.run(new ShowCaller()));
        } catch (MailException e) {
            e.rethrowUnless(MailError.AUTHENTICATION_FAILED);
            caller = Optional.empty();
        }
        return caller.isPresent();
    }

    /**
     * The failure for a refusal. An account that is being moved refuses as an overloaded node does,
     * so its state decides.
     */
    public Failure explain(MailError error, String said) {
        return explain(error, said, request.path());
    }

    /** The same with the texts of another path. */
    public Failure explain(MailError error, String said, String path) {
        Optional<Failure> outage = error == MailError.UNAVAILABLE ? outage() : Optional.empty();
        if (outage.isPresent()) {
            return outage.get();
        }
        Optional<LoginName> account = otherAccount().or(this::ownAccount);
        if (error == MailError.UNAVAILABLE && account.isPresent()) {
            try {
                ShowAccount.MailState state = run(new ShowAccount(account.get())).mail();
                if (state != ShowAccount.MailState.OPEN) {
                    return Failure.of(503, Words.key("error.mail", state));
                }
            } catch (MailException _) {
                // The node is away, as the refusal says.
            }
        }
        return Failure.of(error, said, path, words.language());
    }

    private Optional<Failure> outage() {
        try {
            ShowOutage.Outage outage = runWithoutToken(new ShowOutage());
            return outage.since()
                    .map(it ->
                            "store: does not respond since " + it.truncatedTo(ChronoUnit.SECONDS))
                    .map(Failure.of(503, "cluster.verdict.down")::withDetail)
                    .or(() -> outage.refusal().map(Failure.of(503, "cluster.no-mail")::withDetail));
        } catch (MailException | StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /** The next page shows it, and has its status. */
    public void fail(Failure why) {
        failure = Optional.of(why);
    }

    /** Culver's own look if the brand cannot be read: the page may be about just that failure. */
    public ShowLook.Look look(boolean withLogo) {
        var show =
                new ShowLook(
                        request.header("host")
                                .map(it -> it.replaceFirst(":[0-9]+$", ""))
                                .filter(it -> it.matches("[-.a-zA-Z0-9]{1,200}"))
                                .map(DomainName::new),
                        withLogo);
        try {
            return caller.isPresent() ? run(show) : runWithoutToken(show);
        } catch (MailException | StatusRuntimeException _) {
            return ShowLook.Look.PLAIN;
        }
    }

    /** The same for templates, by one call for the whole page. */
    public ShowLook.Look look() {
        look = look.or(() -> Optional.of(look(false)));
        return look.orElseThrow();
    }

    /** What the caller must do for a change that gives lasting access to their own account. */
    public Caller.Proof proof() {
        return caller.flatMap(ShowCaller.Shown::proof).orElse(Caller.Proof.PASSWORD);
    }

    public boolean owesPassword() {
        return caller.filter(ShowCaller.Shown::owesPassword).isPresent();
    }

    public boolean isByLink() {
        return caller.filter(ShowCaller.Shown::byLink).isPresent();
    }

    /** As {@link Backend#certificates}. */
    public Map<String, Duration> certificates() {
        return backend.certificates();
    }

    /** As {@link Backend#unusableCertificates}. */
    public long unusableCertificates() {
        return backend.unusableCertificates();
    }

    public Request request() {
        return request;
    }

    public OperationsClient client() {
        return client;
    }

    public Preferences preferences() {
        return preferences;
    }

    public Words words() {
        return words;
    }

    public Form form() {
        return form;
    }

    public Optional<ShowCaller.Shown> caller() {
        return caller;
    }

    public Optional<Failure> failure() {
        return failure;
    }

    @CanIgnoreReturnValue
    public <R extends Record> R run(Operation<?, R> operation) {
        return client.run(operation);
    }

    /** For logins: a token that has ended would fail the call. */
    @CanIgnoreReturnValue
    public <R extends Record> R runWithoutToken(Operation<?, R> operation) {
        return backend.client(request, Optional.empty()).run(operation);
    }

    /** The account of a caller who is a user. */
    public Optional<LoginName> ownAccount() {
        return caller.filter(ShowCaller.Shown::isUser).flatMap(ShowCaller.Shown::name);
    }

    /** The account that the request names, unless it is the caller's own or no name at all. */
    public Optional<LoginName> otherAccount() {
        try {
            return form.optional("account", LoginName.class)
                    .filter(it -> !ownAccount().equals(Optional.of(it)));
        } catch (Failure.Refusal _) {
            return Optional.empty();
        }
    }

    /** The account that the page is about. */
    public LoginName account() {
        return form.optional("account", LoginName.class)
                .or(this::ownAccount)
                .orElseThrow(() -> Failure.of(400, "error.choose-account").refusal());
    }

    public boolean isOwn() {
        return ownAccount().isPresent() && otherAccount().isEmpty();
    }

    /** Whether the caller's own password needs a one-time code. */
    public boolean hasCodes() {
        return ownAccount().filter(it -> run(new ShowSecondFactor(it)).codes()).isPresent();
    }

    public boolean has(Right right) {
        if (right == Right.HOLDS) {
            return caller.filter(ShowCaller.Shown::officer).isPresent();
        }
        return caller.map(ShowCaller.Shown::rights).orElse(List.of()).contains(right);
    }

    /** Whether a page about the account offers this operation. The mailbox node decides again. */
    public boolean may(Class<? extends Operation<?, ?>> operation) {
        return (isOwn() && new OperationType(operation).description().users())
                || administers(operation);
    }

    /** Whether the caller's rights as an administrator cover this operation. */
    public boolean administers(Class<? extends Operation<?, ?>> operation) {
        return administers(new OperationType(operation).description());
    }

    public boolean administers(Description description) {
        Right needed = description.right() == Right.TOKEN ? Right.LOOKUP : description.right();
        return (has(needed) || Stream.of(description.orRights()).anyMatch(this::has))
                && (description.reads() || !caller.orElseThrow().readOnly());
    }

    /** A link to another page about the same account; see {@link Link#to}. */
    public String link(String path, Object... fields) {
        return Link.to(Link.to(path, "account", otherAccount()), fields);
    }

    /**
     * The target of a form. It always names the account, because somebody else may have logged in
     * in another tab meanwhile.
     */
    public String action(String path, Object... fields) {
        return Link.to(Link.to(path, "account", account()), fields);
    }

    /** What a field shows: after a failure, what was entered. */
    public String value(String field, String stored) {
        return failure.isPresent() && form.fields().containsKey(field)
                ? form.entered(field)
                : stored;
    }

    /** Leads to a page about the same account, which shows the text {@code done.NOTICE}. */
    public Response done(String path, String notice) {
        return Response.seeOther(link(path, "done", notice));
    }

    /** The key of the text about the change that has led here. */
    public Optional<String> notice() {
        return form.text("done").map(it -> "done." + it).filter(words.language()::has);
    }

    /** Fills a template, which also gets this visit as {@code v} and its words as {@code t}. */
    public Response show(String template, Map<String, ?> values) {
        Map<String, Object> all = new HashMap<>(values);
        all.put("v", this);
        all.put("t", words);
        var page = new StringOutput();
        TEMPLATES.render(template + ".jte", all, page);
        return Response.of(
                failure.map(Failure::status).orElse(200),
                "text/html; charset=utf-8",
                page.toString());
    }
}
