@import io.culver.http.console.frame.Visit
@import io.culver.http.console.page.Chart
@param Visit v
@param Chart chart

!{var t = v.words();}
<section class="card card-body figure-card">
    <h2>${t.text(chart.title())}</h2>
    <p class="amount">${chart.figure()}</p>
    <p class="details">${chart.note()}</p>
    <svg class="chart" viewBox="0 0 240 ${Chart.HEIGHT + 2}" preserveAspectRatio="none" role="img" aria-label="${t.text("chart.title")}">
        @for(var it : chart.bars())
            !{var top = Chart.HEIGHT - it.height();}
            <g>
                <title>${it.text()}</title>
                @if(chart.isLevel())
                    <rect class="area" x="${it.hour() * 10}" y="${top}" width="10" height="${it.height() + 2}"></rect>
                    <rect x="${it.hour() * 10}" y="${top}" width="10" height="2"></rect>
                @else
                    <rect x="${it.hour() * 10 + 1}" y="${top + 1}" width="8" height="${it.height() + 1}"></rect>
                @endif
            </g>
        @endfor
    </svg>
    <div class="axis" aria-hidden="true"><span>${t.text("chart.begin")}</span><span>${t.text("chart.end")}</span></div>
</section>
