package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that the data of a tiny university stops growing once its first students have left. */
@Tier.Release
class TenYearsIT {

    private final TenYears bench = new TenYears();
    private final StringWriter out = new StringWriter();

    private int run(String... arguments) {
        var to = new PrintWriter(out, true);
        return new CommandLine(bench).setOut(to).setErr(to).execute(arguments);
    }

    @Test
    void formerStudentsAccountsEndAndTheirNamesAreErased() {
        assertThat(run("--scale", "0.001", "--years", "7", "--at", "1"))
                .as("%s", out)
                .isZero();
        YearFigures first = bench.figures().getFirst();
        YearFigures last = bench.figures().getLast();
        assertThat(out.toString()).contains(YearFigures.HEADING, first.row(), last.row());
        assertThat(last.counts().enrolled()).isEqualTo(140);
        assertThat(last.counts().accounts()).isBetween(last.counts().studying(), 100);
        assertThat(last.counts().reservations())
                .isGreaterThan(6 * first.counts().reservations());
        assertThat(last.snapshot().bytes()).isBetween(1L, 3 * first.snapshot().bytes());
    }

    @Test
    void outOfRangeScaleIsRefused() {
        assertThat(run("--scale", "2")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(out.toString()).contains("--scale is 0.001 to 1");
    }
}
