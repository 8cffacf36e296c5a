@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Words
@import io.culver.node.admin.account.SetPassword
@param Visit v
@param Words t
@param boolean hasPassword

!{var hasForm = hasPassword && v.may(SetPassword.class);}
@template.part.page(v, title = v.isOwn() ? "safety.lock-out" : "safety.lock-out-other", lead = t.say("safety.lock-out.help"), content = @`
    @template.part.card(v, "lock-out.password", content = @`
        @if(hasForm)
            @template.part.password(v, v.action("/safety/lock-out/password"))
        @else
            <div class="card-body">
                <p>${t.text(hasPassword ? "lock-out.not-yours" : v.look().singleSignOn() ? "lock-out.at-provider" : "lock-out.in-directory")}</p>
                <a class="btn btn-primary" href="${v.link("/safety/lock-out/access")}">${t.text("login.continue")}</a>
            </div>
        @endif
    `)
    @if(hasForm)
        <p><a href="${v.link("/safety/lock-out/access")}">${t.text("lock-out.skip")}</a></p>
    @endif
`)
