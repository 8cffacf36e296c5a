@import io.culver.http.console.frame.Visit

@param Visit v
@param String label = "proof.password"
@param boolean required = true

<%-- What gives lasting access asks its user for the password again. --%>
@if(v.isOwn())
    @template.part.input(v, name = "present", label = label, type = "password", required = required, autocomplete = "current-password")
    @if(v.hasCodes())
        @template.part.input(v, name = "present-code", label = "security.code", required = required, autocomplete = "one-time-code",
            inputmode = "numeric")
    @endif
@endif
