@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.model.LoginName
@import io.culver.node.admin.account.UndeleteAccount
@import io.culver.node.admin.listing.ListDeletedAccounts
@import java.util.HashSet
@param Visit v
@param Words t
@param Listing<ListDeletedAccounts.Deleted> deleted = null

!{var mayRestore = v.administers(UndeleteAccount.class);}
!{var seen = new HashSet<LoginName>();}
@template.part.page(v, title = "accounts.undelete", lead = t.say("accounts.undelete.lead"), content = @`
    @if(deleted != null)
        <div class="card">
            <ul class="list-group list-group-flush">
                @for(var it : deleted.entries())
                    !{var isLast = seen.add(it.account());}
                    <li class="list-group-item entry">
                        <div>
                            ${t.name(it.account())}
                            <div class="details">
                                <span>${t.say("accounts.deleted", it.deleted())}</span>
                                <span>${t.say("accounts.kept", it.keptUntil())}</span>
                                @if(it.nameTaken())
                                    <span>${t.text("error.accounts.undelete.already-exists")}</span>
                                @elseif(!isLast)
                                    <span>${t.text("accounts.not-last")}</span>
                                @endif
                            </div>
                        </div>
                        @if(mayRestore && isLast && !it.nameTaken())
                            @template.part.button(v, Link.to("/accounts/undelete", "name", it.account()), "past.restore", it.account().value(), "outline-primary")
                        @endif
                        @if(mayRestore)
                            @template.part.button(v, Link.to("/accounts/erase", "name", it.account(), "id", it.id()), "accounts.erase", it.account().value())
                        @endif
                    </li>
                @endfor
            </ul>
            @if(deleted.entries().isEmpty())@template.part.empty(v, "sharing.none")@endif
            @template.part.more(v, deleted.next(), "/accounts/undelete")
        </div>
    @endif
    @if(mayRestore && (deleted == null || deleted.next().isPresent()))
        <form class="card card-body narrow" method="post" action="/accounts/undelete">
            @template.part.input(v, name = "name", label = "login.name", required = true)
            <div><button class="btn btn-primary">${t.text("past.restore")}</button></div>
        </form>
    @endif
`)
