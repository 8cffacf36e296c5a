@import io.culver.http.console.frame.Visit
@import io.culver.node.admin.account.ChangeAlias
@import io.culver.node.admin.account.ShowAccount
@import io.culver.node.feature.transfer.ImportMail
@param Visit v
@param ShowAccount.Shown account

!{var t = v.words();}
@template.part.card(v, "account.aliases", content = @`
    <ul class="list-group list-group-flush">
        @for(var it : account.aliases())
            @template.part.removable(v, it.value().startsWith("@") ? t.say("manage.catch-all", it) : t.name(it),
                v.action("/manage/unalias", "removed", it), it.value(), v.may(ChangeAlias.class))
        @endfor
    </ul>
    <form class="card-body narrow" method="post" action="${v.action("/manage/alias")}">
        @template.part.input(v, name = "alias", label = "manage.alias", required = true)
        <button class="btn btn-outline-primary">${t.text("page.add")}</button>
    </form>
`)
@template.part.card(v, "manage.names", content = @`
    <div class="card-body row gy-3">
        <form class="col-md" method="post" action="${v.action("/manage/person")}">
            @template.part.input(v, name = "person", label = "manage.person", isStored = true, value = account.person().orElse(""))
            <button class="btn btn-outline-primary">${t.text("manage.save-person")}</button>
        </form>
        <form class="col-md" method="post" action="${v.action("/manage/rename")}">
            @template.part.input(v, name = "newName", label = "manage.new-name", required = true)
            @template.part.vouch(v)
            @template.part.check(v, "keep", "manage.keep", true, v.request().path().equals("/manage/rename"))
            <button class="btn btn-outline-primary">${t.text("manage.rename")}</button>
        </form>
    </div>
`)
@if(v.may(ImportMail.class))
    @template.part.card(v, "manage.transfer", content = @`
        <details class="card-body" open="${v.request().path().matches("/manage/(import|fetch)")}">
            <summary>${t.text("task.import")}</summary>
            <div class="row gy-3 mt-0">
                <form class="col-md" method="post" action="${v.action("/manage/import")}" enctype="multipart/form-data">
                    @template.part.input(v, name = "file", label = "manage.file", type = "file", required = true)
                    <button class="btn btn-outline-primary">${t.text("manage.import")}</button>
                </form>
                <form class="col-md" method="post" action="${v.action("/manage/fetch")}">
                    @template.part.input(v, name = "server", label = "manage.server", required = true)
                    @template.part.input(v, name = "user", label = "login.name", required = true)
                    @template.part.input(v, name = "password", label = "login.password", type = "password", required = true, autocomplete = "new-password")
                    <button class="btn btn-outline-primary">${t.text("manage.fetch")}</button>
                </form>
            </div>
        </details>
        <div class="card-footer">@template.part.button(v, action = v.action("/manage/export"), label = "manage.export", kind = "outline-primary")</div>
    `)
@endif
@if(!v.isOwn())
    <div class="buttons column-gap-4">
        @template.part.button(v, action = v.action("/manage/delete"), label = "manage.delete", kind = "link")
        @template.part.button(v, action = v.action("/manage/erase"), label = "manage.erase", kind = "link")
    </div>
@endif
