@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@template.part.page(v, title = "login.title", lead = t.say("login.link"), content = @`
    <form class="card card-body" method="post" action="/login/link">
        <input type="hidden" name="key" value="${v.form().entered("key")}">
        <button class="btn btn-primary" autofocus>${t.text("login.continue")}</button>
    </form>
`)
