package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.lot.DrawProgram;
import dlsms.core.model.Allocation;
import dlsms.core.model.state.LoanBook;
import dlsms.core.rules.LendingSimulation;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the manual's Python program assigns the same places as the rules, after any command history. */
class DrawProgramTest {

    @Test
    void pythonVerifierHasAtMostFortyLines() throws IOException {
        assertThat(Files.readAllLines(DrawProgram.FILE)).hasSizeLessThanOrEqualTo(40);
    }

    @Test
    @Tier.Release
    void pythonVerifierMatchesTheRulesAfterRandomCommands(@TempDir Path folder) throws Exception {
        long first = Long.getLong("dlsms.seed", System.nanoTime());
        var draws = new LinkedHashSet<String>();
        for (long seed = first; draws.size() < 1_500; seed++) {
            var walk = new LendingSimulation(seed);
            LoanBook book = walk.fixture.library.state.loans();
            var seen = new TreeMap<Integer, Long>();
            for (int step = 0; step < 300; step++) {
                walk.step();
                for (Allocation allocation :
                        book.unarchivedAllocations().filter(Allocation::isDrawn).toList()) {
                    Long version = book.version(allocation.number());
                    if (!version.equals(seen.put(allocation.number(), version))) {
                        draws.add(json(book, allocation));
                    }
                }
            }
        }
        assertThat(draws.toString())
                .contains("PUT_BACK", "OUT_OF_ORDER", "LAPSED", "GAVE_BACK", "\"rounds\":4")
                .containsPattern("kept_after\":.[0-9]");
        assertThat(DrawProgram.run(folder, draws.toArray(String[]::new))
                        .lines()
                        .filter(line -> line.endsWith("agree.")))
                .as("-Ddlsms.seed=" + first)
                .hasSize(draws.size());
    }

    private static String json(LoanBook book, Allocation allocation) throws IOException {
        var view = new AllocationView(
                allocation,
                AllocationView.Stage.DRAWN,
                false,
                book.placesOf(allocation),
                new AllocationView.Counts(0, 0, 0, 0),
                "UTC");
        String number = allocation.draw().drawn().orElseThrow().number();
        var draw = new DrawRecords.Draw(
                view, book.applications(allocation.number()).inDrawOrder(number).toList());
        return DrawProgram.json(AllocationProtos.of(draw));
    }
}
