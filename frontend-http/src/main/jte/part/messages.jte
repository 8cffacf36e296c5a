@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.node.feature.past.ListedMessage
@import java.util.List
@param Visit v
@param List<ListedMessage> messages
@param boolean isShown

!{var t = v.words();}
!{var sentences = new Sentences(v.words());}
<ul class="list-group list-group-flush">
    @for(var it : messages)
        <li class="list-group-item entry">
            <div>
                <a href="${v.link("/timeline/story", "message", it.emailId())}">${sentences.subject(it.subject(), isShown)}</a>
                <div class="details">
                    @if(it.from().isPresent())<span>${t.name(it.from().get())}</span>@endif
                    <span>${t.name(it.received())}</span><span>${t.size(it.size())}</span>
                </div>
            </div>
        </li>
    @endfor
</ul>
@if(!isShown)
    <div class="card-footer details">${t.text("messages.need-consent")}</div>
@endif
