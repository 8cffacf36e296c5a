@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@param Visit v
@param String name
@param String state
@param String look
@param Content details = null

!{var t = v.words();}
<li class="node ${look}">
    <div class="fw-semibold">${t.name(name)}</div>
    <div class="details"><span>${t.text(state)}</span>@if(details != null)<span>${details}</span>@endif</div>
</li>
