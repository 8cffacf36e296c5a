@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.LoginName
@import java.util.Map
@param Visit v
@param Words t
@param int changed
@param boolean areDeleted
@param Map<LoginName, Failure> refused
@param String back
@template.part.page(v, title = "accounts.title", content = @`
    <div class="alert ${refused.isEmpty() ? "alert-success" : "alert-warning"}" role="status">
        ${t.say(areDeleted ? "accounts.were-deleted" : "accounts.changed", changed)}
    </div>
    @for(var it : refused.entrySet())
        <p>${t.name(it.getKey())}: ${t.text(it.getValue().key())} <span class="details" lang="en">${it.getValue().detail().map(t::name).orElse(null)}</span></p>
    @endfor
    <a class="btn btn-primary" href="${back}">${t.text("page.done")}</a>
`)
