@import io.culver.http.console.frame.Preferences
@import io.culver.http.console.frame.Visit
@import io.culver.http.console.text.Language
@import io.culver.http.console.text.Words
@import java.time.ZoneId
@import java.util.Optional
@param Visit v
@param Words t

!{var chosen = v.preferences();}
@template.part.page(v, title = "preferences.title", lead = t.say("preferences.lead"), content = @`
    <form class="card card-body narrow" method="post" action="/preferences">
        @template.part.select(v, name = "language", label = "preferences.language", options = @`
            <option value="">${t.text("preferences.browser")}</option>
            @for(var language : Language.ALL)
                <option value="${language.tag()}" lang="${language.tag()}"
                        selected="${chosen.language().equals(Optional.of(language))}">${language.text("language")}</option>
            @endfor
        `)
        @template.part.select(v, name = "theme", label = "preferences.theme", options = @`
            <option value="">${t.text("preferences.browser")}</option>
            @for(var theme : Preferences.THEMES)
                @template.part.option(v, "theme", theme, t.text("preferences.theme." + theme), chosen.theme().orElse(""))
            @endfor
        `)
        @template.part.select(v, name = "zone", label = "preferences.zone", options = @`
            <option value="">${t.text("preferences.browser")}</option>
            @for(var zone : Preferences.ZONES)
                @template.part.option(v, "zone", zone, zone, chosen.zone().map(ZoneId::getId).orElse(""))
            @endfor
        `)
        <div><button class="btn btn-primary">${t.text("page.save")}</button></div>
    </form>
`)
