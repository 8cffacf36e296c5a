@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

@template.part.page(v, title = "demand.choose", lead = t.say("demand.lead"), content = @`
    <div class="card">@template.part.password(v, v.action("/new-password", "next", v.form().text("next")))</div>
    <p><a href="/login/forgotten">${t.text("forgotten.title")}</a></p>
`)
