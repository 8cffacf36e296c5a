@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.AccountsPage
@import io.culver.http.console.text.Words
@import io.culver.node.admin.account.AddAccounts
@param Visit v
@param long task
@param AddAccounts.Added added
@param boolean isPreview

!{var t = v.words();}
<%-- The outcome of a file of accounts, or its preview. --%>
!{var file = added.file().orElseThrow();}
<section class="card">
    <div class="card-header"><h2>${t.text(isPreview ? "import.planned" : "import.finished")}</h2></div>
    <dl class="facts card-body">
        <div><dt>${t.text("import.added")}</dt><dd class="fs-4">${t.number(added.added())}</dd></div>
        <div><dt>${t.text("import.existed")}</dt><dd class="fs-4">${t.number(added.existed())}</dd></div>
        <div><dt>${t.text("import.refused")}</dt><dd class="fs-4">${t.number(file.refused())}</dd></div>
    </dl>
    <div class="card-footer buttons">
        @if(isPreview && added.added() > 0 && AccountsPage.previewed(v, task).isPresent())
            <form method="post" action="${Link.to("/accounts/import", "task", task)}">
                <button class="btn btn-primary">${t.say("import.submit", added.added())}</button>
            </form>
        @endif
        <a class="btn btn-outline-primary" href="${isPreview ? "/accounts/add" : "/accounts"}">${t.text(isPreview ? "import.other" : "page.done")}</a>
    </div>
</section>
@if(!file.refusals().isEmpty())
    @template.part.card(v, "import.refused", content = @`
        <ul class="list-group list-group-flush">
            @for(var it : file.refusals())
                <li class="list-group-item">
                    ${t.say("import.line", it.line(), it.name())}
                    <div class="details">
                        !{var key = Words.key("import.refusal", it.error());}
                        @if(t.language().has(key))<span>${t.text(key)}</span>@endif
                        <span lang="en">${t.name(it.reason())}</span>
                    </div>
                </li>
            @endfor
        </ul>
        @if(file.report().isPresent())
            <div class="card-footer"><a href="${Link.to("/tasks/report", "task", task)}">${t.text("import.report")}</a></div>
        @endif
    `)
@endif
