@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Menu
@import java.util.List
@param Visit v
@param List<Menu.Entry> entries

!{var t = v.words();}
<ul class="nav flex-column mb-3">
    @for(var entry : entries)
        <li><a class="nav-link" href="${entry.link()}" aria-current="${entry.isCurrent() ? "page" : null}">${t.text(entry.key())}</a></li>
    @endfor
</ul>
