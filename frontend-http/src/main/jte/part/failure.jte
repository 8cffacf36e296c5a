@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Visit
@param Visit v
@param Failure failure

!{var t = v.words();}
<div id="failure" class="alert alert-danger" role="alert">
    ${t.text(failure.key())}
    @template.part.taken(v, failure)
    @if(failure.detail().isPresent())
        <div class="small mt-1">${t.text("error.detail")} <span lang="en">${t.name(failure.detail().get())}</span></div>
    @endif
</div>
