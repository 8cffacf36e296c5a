package io.culver.node.admin.figures;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** Reads one row, and either up to 200 accounts or the counts of the 1,024 slices. */
@Description(
        name = "cluster figures",
        audit = "show-figures",
        right = Right.SYSTEM,
        reads = true,
        text = "Shows accounts, storage, connections and deliveries for each of the last 24 hours.")
public record ShowFigures() implements Operation<FiguresTopic, ShowFigures.Figures> {
    /**
     * The installation.
     *
     * @param hours oldest first; the last one has not ended
     * @param connections the sessions at this moment
     */
    public record Figures(
            List<Hour> hours, long connections, List<Disk> disks, List<LoginName> twins) {}

    @Override
    public Figures run(Call<FiguresTopic> on) {
        return on.topic().figures();
    }

    @Override
    public void print(Figures figures, Output out) {
        String columns = "%-20s  %10s  %18s  %11s  %10s";
        out.line(columns, "HOUR", "ACCOUNTS", "STORAGE", "CONNECTIONS", "DELIVERIES");
        for (Hour it : figures.hours()) {
            out.line(
                    columns,
                    it.begin(),
                    text(it.accounts()),
                    text(it.storage()),
                    text(it.connections()),
                    text(it.deliveries()));
        }
        figures.twins()
                .forEach(it ->
                        out.note(
                                "Postfix takes "
                                        + it
                                        + " for another account's name: rename one of them"));
        for (Disk it : figures.disks()) {
            out.line(
                    "disk of %s: %d of %d octets free",
                    it.node().orElse("this process"), it.free(), it.size());
        }
    }

    private static String text(Optional<Long> figure) {
        return figure.map(String::valueOf).orElse("-");
    }
}
