@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Menu
@param Visit v

!{var t = v.words();}
!{var administration = Menu.ofAdministration(v);}
!{var account = Menu.ofAccount(v);}
@if(!administration.isEmpty())
    <p class="menu-title">${t.text("page.administration")}</p>
    @template.part.links(v, administration)
@endif
@if(!account.isEmpty())
    <p class="menu-title">${v.otherAccount().map(t::name).orElse(t.say("page.own-account"))}</p>
    @template.part.links(v, account)
@endif
