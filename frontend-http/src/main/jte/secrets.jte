@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.Secret
@import io.culver.node.frame.api.TextForms
@import java.util.List
@param Visit v
@param Words t
@param String title
@param List<Secret> secrets
@param String back
@template.part.page(v, title = title, lead = t.say(title + ".lead"), content = @`
    <div class="card card-body gap-1">
        @for(var it : secrets)<p class="secret mb-0">${TextForms.format(it)}</p>@endfor
    </div>
    <a class="btn btn-primary" href="${back}">${t.text("page.done")}</a>
`)
