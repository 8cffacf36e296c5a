@import gg.jte.Content
@import io.culver.http.console.frame.Visit
@param Visit v
@param String title
@param Content nodes

!{var t = v.words();}
<section class="text-center">
    <h2 class="menu-title">${t.text(title)}</h2>
    <ul class="tier">${nodes}</ul>
</section>
