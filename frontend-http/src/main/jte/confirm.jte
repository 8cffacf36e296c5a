@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@param Visit v
@param Words t
@param Content question
@param String back
@template.part.page(v, title = "confirm.title", content = @`
    <form class="card card-body" method="post" action="${v.request().path()}">
        <p>${question}</p>
        @for(var field : v.form().fields().entrySet())
            @for(var value : field.getValue())<input type="hidden" name="${field.getKey()}" value="${value}">@endfor
        @endfor
        <div class="buttons">
            <button class="btn btn-outline-danger" name="confirmed" value="yes">${t.text("confirm.yes")}</button>
            <a class="btn btn-primary" href="${back}">${t.text("page.cancel")}</a>
        </div>
    </form>
`)
