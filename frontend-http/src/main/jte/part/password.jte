@import io.culver.http.console.frame.Visit
@param Visit v
@param String action

<form class="card-body narrow" method="post" action="${action}">
    @if(v.isOwn())
        @template.part.input(v, name = "present", label = "security.present", type = "password", required = true,
            autocomplete = "current-password")
        @if(v.hasCodes())
            @template.part.input(v, name = "code", label = "security.next-code", required = true, autocomplete = "one-time-code")
        @endif
    @endif
    @template.part.input(v, name = "new", label = "security.new", type = "password", required = true, autocomplete = "new-password")
    @template.part.input(v, name = "repeated", label = "security.repeated", type = "password", required = true,
        autocomplete = "new-password")
    @if(!v.isOwn())<p>${v.words().text("security.revokes")}</p>@endif
    <button class="btn btn-primary">${v.words().text("security.change")}</button>
</form>
