@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

@template.part.page(v, title = "error.title", content = @`
    <p><a href="/">${t.text("error.home")}</a></p>
`)
