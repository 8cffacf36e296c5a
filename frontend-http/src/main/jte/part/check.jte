@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String label
@param boolean checked = false
@param boolean wasSent = true

!{var t = v.words();}
<%-- wasSent: false if the form that has failed is another one of the page. --%>
<div class="form-check mb-3">
    <input class="form-check-input" type="checkbox" id="${name}" name="${name}"
           checked="${v.failure().isPresent() && wasSent ? v.form().has(name) : checked}">
    <label class="form-check-label" for="${name}">${t.text(label)}</label>
</div>
