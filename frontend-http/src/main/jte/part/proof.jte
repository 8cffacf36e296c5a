@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.node.frame.api.Caller

@param Visit v
@param String label = "proof.password"
@param boolean required = true

<%-- What gives lasting access asks its user for the password again. --%>
@if(v.isOwn() && v.proof() == Caller.Proof.NEW_LOGIN)
    <p class="alert alert-info">
        ${v.words().text(v.look().singleSignOn() ? "proof.anew" : "proof.own-login")}
        @if(v.look().singleSignOn())
            !{var page = v.request().path().replaceFirst("(?<=.)/.*", "");}
            <a class="alert-link" href="${Link.to("/login/sso", "anew", "yes", "next", page)}">${v.words().text("proof.log-in")}</a>
        @endif
    </p>
@elseif(v.isOwn() && v.proof() == Caller.Proof.PASSWORD)
    @template.part.input(v, name = "present", label = label, type = "password", required = required, autocomplete = "current-password")
    @if(v.hasCodes())
        @template.part.input(v, name = "present-code", label = "security.code", required = required, autocomplete = "one-time-code")
    @endif
@endif
