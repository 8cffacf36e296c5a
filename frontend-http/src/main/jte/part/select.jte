@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String label
@param Content options

!{var t = v.words();}
<div class="mb-3">
    <label class="form-label" for="${name}">${t.text(label)}</label>
    <select class="form-select" id="${name}" name="${name}">${options}</select>
</div>
