@import io.culver.http.console.frame.Cookie
@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

!{var next = v.form().text("next");}
!{var failure = v.failure().map(it -> it.key()).orElse("");}
!{var ended = v.form().text("ended").map(it -> "login.ended." + it).filter(t.language()::has);}
@template.part.page(v, title = "login.title", lead = t.say("login.lead"), content = @`
    @if(ended.isPresent())
        <div class="alert alert-warning" role="alert">${t.text(ended.get())}</div>
    @endif
    @if(failure.equals("error.sso.locked-out"))
        <p><a class="btn btn-primary w-100" href="/login/sso?anew=yes">${t.text("proof.log-in")}</a></p>
    @elseif(v.look().singleSignOn())
        <p><a class="btn btn-primary w-100" href="${Link.to("/login/sso", "next", next)}">${t.text("login.sso")}</a></p>
    @endif
    <form class="card card-body" method="post" action="${Link.to("/login", "next", next)}">
        @template.part.input(v, name = "name", label = "login.name", required = true, autocomplete = "username")
        @template.part.input(v, name = "password", label = "login.password", type = "password", required = true,
            autocomplete = "current-password")
        <%-- Asking for the code only where it is needed would confirm a guessed password, or name. --%>
        <details open="${Cookie.CODE.in(v.request()).isPresent() || failure.equals("error.login.authentication-failed")}">
            <summary class="details mb-3">${t.text("login.has-code")}</summary>
            @template.part.input(v, name = "code", label = "login.code", autocomplete = "one-time-code")
        </details>
        <button class="btn btn-primary">${t.text("login.submit")}</button>
        <a class="mt-3 align-self-center" href="/login/forgotten">${t.text("forgotten.title")}</a>
    </form>
    <details open="${v.request().path().equals("/login/token")}">
        <summary class="details mb-2">${t.text("login.by-token")}</summary>
        <form class="card card-body" method="post" action="${Link.to("/login/token", "next", next)}">
            @template.part.input(v, name = "token", label = "login.token", type = "password", required = true)
            <button class="btn btn-outline-primary">${t.text("login.token.submit")}</button>
        </form>
    </details>
`)
