@import io.culver.http.console.frame.Link
@import io.culver.http.console.frame.Visit
@import io.culver.model.DomainName
@import io.culver.node.admin.domain.Brands
@import java.util.Optional
@param Visit v
@param DomainName domain
@param Optional<Brands.Brand> brand
!{var t = v.words();}
@template.part.card(v, "domain.brand", content = @`
    <div class="card-body row gy-3">
        <form class="col-md" method="post" action="${Link.to("/domains/brand", "domain", domain)}">
            @template.part.input(v, name = "brand", label = "domain.brand.name", isStored = true, value = brand.flatMap(Brands.Brand::name).orElse(""))
            @template.part.input(v, name = "colour", label = "domain.brand.colour", isStored = true, value = brand.flatMap(Brands.Brand::colour).orElse(""))
            @if(brand.flatMap(Brands.Brand::logo).isPresent())@template.part.check(v, "noLogo", "domain.brand.no-logo")@endif
            <button class="btn btn-primary">${t.text("domain.brand.save")}</button>
        </form>
        <form class="col-md" method="post" action="${Link.to("/domains/logo", "domain", domain)}" enctype="multipart/form-data">
            @template.part.input(v, name = "file", label = "domain.brand.logo", type = "file", required = true)
            <button class="btn btn-primary">${t.text("domain.brand.upload")}</button>
        </form>
    </div>
`)
