@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.QrPicture
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@param String seed
@param String uri
@param QrPicture picture

@template.part.page(v, title = "security.begin", lead = t.say("security.begin.lead"), content = @`
    @template.part.card(v, "security.scan", content = @`
        <div class="card-body d-flex flex-wrap gap-4 align-items-center">
            <svg class="qr" role="img" aria-label="${t.text("security.qr")}" viewBox="0 0 ${picture.size()} ${picture.size()}"
                 shape-rendering="crispEdges"><path d="${picture.path()}"/></svg>
            <div>
                <p class="mb-1">${t.text("security.seed")}</p>
                <p class="secret mb-0">${t.plain(seed.replaceAll("(.{4})(?!$)", "$1 "))}</p>
            </div>
        </div>
    `)
    @template.part.card(v, "security.confirm", content = @`
        <form class="card-body narrow" method="post" action="${v.action("/security/confirm")}">
            <input type="hidden" name="seed" value="${seed}">
            <input type="hidden" name="uri" value="${uri}">
            @template.part.input(v, name = "code", label = "security.code", required = true, autocomplete = "one-time-code", inputmode = "numeric")
            @template.part.input(v, name = "password", label = "login.password", type = "password", required = true,
                autocomplete = "current-password")
            <button class="btn btn-primary">${t.text("security.turn-on")}</button>
        </form>
    `)
`)
