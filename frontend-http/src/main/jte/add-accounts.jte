@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t

@template.part.page(v, title = "accounts.add", content = @`
    @template.part.card(v, "accounts.one", content = @`
        <form class="card-body narrow" method="post" action="/accounts/add">
            @template.part.input(v, name = "name", label = "login.name", required = true)
            @template.part.vouch(v)
            @template.part.input(v, name = "password", label = "login.password", type = "password", required = true, autocomplete = "new-password")
            <button class="btn btn-primary">${t.text("page.add")}</button>
        </form>
    `)
    @template.part.card(v, "import.title", content = @`
        <form class="card-body" method="post" action="/accounts/preview" enctype="multipart/form-data">
            <p>${t.text("import.lead")}</p>
            <div class="narrow">@template.part.input(v, name = "file", label = "import.file", type = "file", required = true)</div>
            <button class="btn btn-primary">${t.text("import.preview")}</button>
        </form>
    `)
`)
