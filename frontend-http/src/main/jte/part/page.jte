@import gg.jte.Content
@import io.culver.http.console.frame.Assets
@import io.culver.http.console.frame.Cookie
@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.node.frame.access.ShowCaller
@import io.culver.node.admin.domain.Brands
@param Visit v
@param String title
@param Content lead = null
@param boolean isRefreshed = false
@param Content heading = null
@param Content content

!{var t = v.words();}
<%-- The frame of every page. title: the key of its text. --%>
!{var brand = v.look().brand();}
!{var name = t.plain(brand.flatMap(Brands.Brand::name).orElse("Culver"));}
<!DOCTYPE html>
<html lang="${t.language().tag()}" data-bs-theme="${v.preferences().theme().orElse(null)}"
      data-zone-cookie="${Cookie.BROWSER_ZONE.nameFor(v.request())}">
<head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>${t.text(title)} · ${name}</title>
    <link rel="icon" href="${Assets.link("icon.svg")}">
    <link rel="stylesheet" href="${Assets.link("bootstrap.css")}">
    <link rel="stylesheet" href="${Assets.link("console.css")}">
    @if(brand.flatMap(Brands.Brand::colour).isPresent())
        <link rel="stylesheet" href="${Assets.linkOfColour(brand.get().colour().get())}">
    @endif
    <script src="${Assets.link("console.js")}"></script>
    @if(isRefreshed)
        <noscript><meta http-equiv="refresh" content="3"></noscript>
    @endif
</head>
<body>
<header class="bg-body border-bottom">
    <a class="visually-hidden-focusable d-block p-2" href="#main">${t.text("page.skip")}</a>
    <div id="busy" role="status">
        <div class="px-3 py-2" hidden>${t.text("page.busy")}<progress aria-label="${t.text("page.busy")}"></progress></div>
    </div>
    <div class="frame mx-auto px-3 py-2 d-flex flex-wrap align-items-center column-gap-3 row-gap-1">
        <a class="brand me-auto" href="/">
            @if(brand.flatMap(Brands.Brand::logo).isPresent())<img src="${Link.to("/login/logo", "v", brand.get().logo())}" alt="">@endif
            <bdi>${name}</bdi>
        </a>
        @if(v.caller().isPresent())
            <span class="details d-none d-sm-inline">${v.caller().get().name().map(t::name).orElse(null)}</span>
        @endif
        <a class="small" href="/preferences">${t.text("preferences.title")}</a>
        @if(v.caller().isPresent())
            <form method="post" action="/logout"><button class="btn btn-sm btn-outline-primary">${t.text("page.log-out")}</button></form>
        @endif
    </div>
</header>
<div class="frame mx-auto px-3 pt-2 pb-3 py-lg-4 d-lg-flex gap-4">
    @if(v.caller().isPresent() && !v.owesPassword())
        <nav class="menu" aria-label="${t.text("page.menu")}">
            <div class="d-none d-lg-block">@template.part.menu(v)</div>
            <details class="d-lg-none card p-1 mb-3">
                <summary class="px-2">${t.text("page.menu")}</summary>
                <div class="mt-3">@template.part.menu(v)</div>
            </details>
        </nav>
    @endif
    <main id="main" tabindex="-1" class="flex-grow-1 ${v.caller().isPresent() && !v.owesPassword() ? "" : "narrow mx-auto"}">
        @if(heading == null && v.caller().isPresent() && v.otherAccount().isPresent())
            <p class="details mb-1">${t.name(v.otherAccount().get())}</p>
        @endif
        <h1>${heading == null ? t.say(title) : heading}</h1>
        @if(lead != null)
            <p class="lead">${lead}</p>
        @endif
        @if(v.failure().isPresent())
            @template.part.failure(v, v.failure().get())
        @elseif(v.notice().isPresent())
            <div class="alert alert-success" role="status">${t.text(v.notice().get())}</div>
        @endif
        @if(v.caller().filter(ShowCaller.Shown::withheld).isPresent())<p class="alert alert-info">${t.text("page.withheld")}</p>@endif
        ${content}
        @if(v.caller().isPresent())
            <p class="details mt-4 mb-0">${t.say("page.zone", t.zone())}</p>
        @endif
    </main>
</div>
</body>
</html>
