@import io.culver.http.console.frame.Failure
@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.TakenAddress
@param Visit v
@param Failure failure

!{var t = v.words();}
@for(var holders : TakenAddress.holders(v, failure).stream().toList())
    <div class="mt-1">
        @if(holders.account().isPresent())
            ${t.say("taken.account", holders.account().get())}
            <a class="alert-link" href="/groups">${t.text("groups.title")}</a>
        @elseif(holders.group().isPresent())
            ${t.say("taken.group", holders.group().get())}
            <a class="alert-link" href="${Link.to("/groups", "group", holders.group())}">${t.text("taken.group.open")}</a>
        @endif
    </div>
@endfor
