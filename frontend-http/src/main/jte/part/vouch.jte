@import io.culver.http.console.frame.Visit
@param Visit v
@if(v.failure().filter(it -> it.key().equals("accounts.unknown-domain")).isPresent() || v.form().has("newDomain"))
    @template.part.check(v, "newDomain", "accounts.new-domain")
@endif
