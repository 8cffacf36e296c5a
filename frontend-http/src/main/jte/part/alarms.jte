@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Sentences
@import io.culver.http.console.text.Words
@import io.culver.model.login.LoginAlarm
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
                !{var place = sentences.place(it.address(), it.country());}
                @if(it.failedUsers().isPresent() && it.kind() == LoginAlarm.Kind.LOGIN_AFTER_GUESSES)
                    <li>${t.say("alarms.stuffing", it.time(), place)}</li>
                @else
                    <li>${t.say(Words.key("alarms", it.kind()), it.guesses(), it.time(), place)}</li>
                @endif
            @endfor
        </ul>
    </section>
@endif
