@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.feature.past.UndeliveredMail
@import java.util.List
@param Visit v
@param List<UndeliveredMail.Attempt> messages
@param boolean isShown
!{var t = v.words();}
<ul class="list-group list-group-flush">
    @for(var it : messages)
        <li class="list-group-item">
            ${new Sentences(t).subject(it.subject(), isShown && it.messageId().isPresent())}
            <div class="details">
                <span class="fw-semibold">${t.text("undelivered", it.reason())}</span>
                @if(it.from().isPresent())<span>${t.name(it.from().get())}</span>@endif
                <span>${t.name(it.time())}</span>
            </div>
        </li>
    @endfor
</ul>
