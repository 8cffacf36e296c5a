@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.model.login.AppPassword
@import io.culver.node.admin.login.AddAppPassword
@import io.culver.node.admin.login.ListAppPasswords
@import io.culver.node.admin.login.RevokeAppPassword
@import java.util.List
@param Visit v
@param Words t
@param List<ListAppPasswords.Entry> passwords

@template.part.page(v, title = "app-passwords.title", lead = t.say("app-passwords.lead"), content = @`
    <div class="card">
        <ul class="list-group list-group-flush">
            @for(var it : passwords)
                <li class="list-group-item entry">
                    <div>
                        <span class="fw-semibold">${t.name(it.name())}</span>
                        <div class="details">
                            <span>${t.text("app-passwords.access", it.access())}</span>
                            <span>${it.used().map(at -> t.say("app-passwords.used", at)).orElse(t.say("app-passwords.unused"))}</span>
                            @if(it.expires().isPresent())<span>${t.say("page.until", it.expires().get())}</span>@endif
                            @if(!it.networks().isEmpty())<span>${t.say("app-passwords.networks", it.networks())}</span>@endif
                        </div>
                    </div>
                    @if(v.may(RevokeAppPassword.class))
                        @template.part.button(v, v.action("/app-passwords/revoke", "revoked", it.name()), "app-passwords.revoke", it.name())
                    @endif
                </li>
            @endfor
        </ul>
        @if(passwords.isEmpty())
            @template.part.empty(v, "app-passwords.none")
        @endif
    </div>
    @if(v.may(AddAppPassword.class))
        @template.part.card(v, "app-passwords.add", content = @`
            <form class="card-body narrow" method="post" action="${v.action("/app-passwords/add")}">
                @template.part.input(v, name = "name", label = "app-passwords.name", required = true)
                @template.part.choice(v, "access", "app-passwords.access", AppPassword.Access.values())
                @template.part.input(v, name = "expires", label = "page.expires", type = "date")
                @template.part.proof(v)
                <button class="btn btn-primary">${t.text("app-passwords.submit")}</button>
            </form>
        `)
    @endif
`)
