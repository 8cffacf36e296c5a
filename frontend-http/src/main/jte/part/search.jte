@import io.culver.http.console.frame.Visit
@param Visit v
@param String path
@param String label

!{var t = v.words();}
<form class="card card-body" action="${path}" role="search">
    @template.part.input(v, name = "q", label = label, type = "search", value = v.form().entered("q"), required = true)
    <div><button class="btn btn-primary">${t.text("page.search")}</button></div>
</form>
