@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Listing
@import io.culver.http.console.text.Words
@import io.culver.node.feature.past.HistoryChange
@param Visit v
@param Words t
@param Listing<HistoryChange> changes
@template.part.page(v, title = "history.title", lead = t.say("history.lead"), content = @`
    @template.part.card(v, "history.changes", content = @`
        @template.part.changes(v, changes.entries())
        @template.part.more(v, changes.next(), v.link("/timeline/changes"))
    `)
`)
