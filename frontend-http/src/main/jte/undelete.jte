@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@template.part.page(v, title = "accounts.undelete", lead = t.say("accounts.undelete.lead"), content = @`
    <form class="card card-body narrow" method="post" action="/accounts/undelete">
        @template.part.input(v, name = "name", label = "login.name", required = true, value = v.form().entered("name"))
        <div><button class="btn btn-primary">${t.text("past.restore")}</button></div>
    </form>
`)
