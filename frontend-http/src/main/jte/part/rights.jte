@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.SharingPage
@import io.culver.http.console.text.Words
@import io.culver.node.admin.mailbox.RightLetters
@param Visit v
@param RightLetters rights

!{var t = v.words();}
${SharingPage.Level.of(rights).map(it -> t.say(Words.key("sharing.level", it))).orElse(t.say("sharing.letters", rights.value()))}
