@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@param Visit v
@param Content text
@param String action
@param String about
@param boolean isAllowed
@param String label = "page.remove"
!{var t = v.words();}
<li class="list-group-item entry">
    <div>${text}</div>
    @if(isAllowed)@template.part.button(v, action, label, about)@endif
</li>
