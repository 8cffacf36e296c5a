@import io.culver.http.console.frame.Visit
@param Visit v
@param String action
@param String label
@param String about = null
@param String kind = "outline-danger"

!{var t = v.words();}
<%-- A change that needs no input. about: tells screen readers which of several buttons this is. --%>
<form method="post" action="${action}">
    <button class="btn btn-sm btn-${kind}">${t.text(label)}@if(about != null)@template.part.about(v, about)@endif</button>
</form>
