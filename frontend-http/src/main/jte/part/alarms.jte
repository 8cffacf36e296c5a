@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.node.admin.login.ListLogins
@import java.util.List
@param Visit v
@param List<ListLogins.Alarm> alarms

!{var t = v.words();}
!{var sentences = new Sentences(v.words());}
@if(!alarms.isEmpty())
    <section class="alert alert-warning">
        <h2>${t.text("alarms.title")}</h2>
        <ul class="mb-0 ps-3">
            @for(var it : alarms)
                <li>${t.say(Words.key("alarms", it.kind()), it.guesses(), it.time(), sentences.place(it.address(), it.country()))}</li>
            @endfor
        </ul>
    </section>
@endif
