@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@param String name
@param String password

@template.part.page(v, title = "app-passwords.added", lead = t.say("app-passwords.added.lead", name), content = @`
    <div class="card card-body">
        <p class="secret">${password}</p>
        <p class="mb-0">${t.say("app-passwords.added.use", v.account())}</p>
    </div>
    <a class="btn btn-primary" href="${v.link("/app-passwords")}">${t.text("page.done")}</a>
`)
