@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

@template.part.page(v, title = "forgotten.title", lead = t.say("forgotten.lead"), content = @`
    <div class="card card-body">
        <p>${t.text("forgotten.ask")}</p>
        @if(v.look().passwordHelp().isPresent())
            <p><a class="btn btn-primary" href="${v.look().passwordHelp().get()}">${t.text("forgotten.help")}</a></p>
        @endif
        @if(v.look().singleSignOn() && !v.owesPassword())
            <p>${t.text("forgotten.sso")}</p>
            <p><a class="btn btn-outline-primary" href="/login/sso">${t.text("login.sso")}</a></p>
        @endif
        <p class="mb-0">${t.text("forgotten.phone")}</p>
    </div>
    <p><a href="/login">${t.text("forgotten.back")}</a></p>
`)
