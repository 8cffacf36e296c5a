@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.LoginName
@import io.culver.node.frame.access.AddAdministrator
@import io.culver.node.frame.api.TextForms
@param Visit v
@param Words t
@param LoginName name
@param AddAdministrator.Added added

@template.part.page(v, title = "administrators.added", lead = t.say("administrators.added.lead", name), content = @`
    <div class="card card-body">
        <p class="secret">${TextForms.format(added.token())}</p>
        <p class="mb-0">${t.text(added.hasAccount() ? "administrators.added.account" : "administrators.added.token")}</p>
    </div>
    <a class="btn btn-primary" href="/administrators">${t.text("page.done")}</a>
`)
