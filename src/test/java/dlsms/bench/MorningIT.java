package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.bench.MorningRound.Pace;
import dlsms.bench.MorningSite.Size;
import dlsms.bench.MorningSite.Version;
import dlsms.front.Nginx;
import dlsms.tier.Tier;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plays a small morning against real nodes behind nginx. */
@Tier.Release
class MorningIT {
    @Test
    void everyStudentGetsOneSeatOrOneWaitlistEntryWhenTheLeaderIsKilled() throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        try (var site = new MorningSite(Version.current(List.of()), new Size(3, 120, 90))) {
            Instant start = MorningRound.start(1);
            var plan = new MorningRound.Plan(
                    start,
                    new Pace(2_000, 3_000, 0, 120_000),
                    true,
                    site.library().pageFiles(),
                    10);
            var round = new MorningRound(site, site.page(start), plan);

            MorningRound.Result result = round.play(site.leaderKiller());

            assertThat(site.running()).hasSize(2);
            assertThat(round.problems())
                    .as("with the failures %s", result.failures())
                    .isEmpty();
            assertThat(result.figures())
                    .containsEntry(MorningFigure.SEATS_LEFT, 0.0)
                    .containsEntry(MorningFigure.WAITLISTED, 30.0);
        }
    }
}
