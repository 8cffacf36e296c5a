@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Visit
@import java.time.Instant
@param Visit v
@param String name
@param String label
@param Instant at

!{var t = v.words();}
!{var isWrong = v.failure().flatMap(Failure::field).filter(name::equals).isPresent();}
<label class="form-label" for="${name}">${t.text(label)}</label>
<div class="buttons">
    <input class="form-control w-auto ${isWrong ? "is-invalid" : ""}" id="${name}" name="${name}" type="datetime-local" step="1"
           value="${t.input(at)}" required>
    <button class="btn btn-outline-primary">${t.text("page.show")}</button>
</div>
