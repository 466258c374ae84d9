package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the page offers the start times that the rules allow, in the branch's time zone. */
@NeedsBrowser
class PossibleStartsTest {

    /** A script that returns the offered start times. Arguments: zone, opening, closing, step, days ahead, now. */
    private static final String OFFERED = """
            const { clock, useZone } = await import('/times.js');
            const { starts } = await import('/student/reservations/starts.js');
            const [zone, start_time, end_time, step, days, now] = arguments;
            useZone(zone);
            const rules = { start_step_minutes: step ?? undefined, ahead_days_max: days ?? undefined };
            return [...starts([{ start_time, end_time }], rules, new Date(now)).entries()]
              .map(([day, all]) => [day, ...all.map((each) => each.toISOString().slice(11, 16))].join(' '));
            """;

    @Test
    void startTimeStepsCountFromLocalMidnight(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder.resolve("node"));
                var browser = new Browser(folder.resolve("profile"), 390, 780)) {
            browser.open(node.uri("/icon.svg"));
            // India, open from 09:30 to 12:30 local time: the starts are 10:00 and 11:00.
            assertThat(browser.run(
                            OFFERED,
                            "Asia/Kolkata",
                            "2026-03-04T04:00:00Z",
                            "2026-03-04T07:00:00Z",
                            60,
                            null,
                            "2026-03-03T12:00:00Z"))
                    .isEqualTo(List.of("2026-03-04 04:30 05:30"));
            // Berlin, on the day that skips 02:00 to 03:00: the starts are 01:20, 03:20 and 04:00 local time.
            assertThat(browser.run(
                            OFFERED,
                            "Europe/Berlin",
                            "2026-03-29T00:00:00Z",
                            "2026-03-29T03:00:00Z",
                            40,
                            null,
                            "2026-03-28T12:00:00Z"))
                    .isEqualTo(List.of("2026-03-29 00:20 01:20 02:00"));
            // Ten-minute steps would give too many choices, and tomorrow cannot be reserved yet.
            assertThat(browser.run(
                            OFFERED,
                            "UTC",
                            "2026-03-04T22:00:00Z",
                            "2026-03-05T09:00:00Z",
                            10,
                            0,
                            "2026-03-04T22:30:00Z"))
                    .isEqualTo(List.of("2026-03-04 22:40 23:00 23:20 23:40"));
        }
    }

    /** In the first seconds of a minute, a search for "now" still starts in the previous minute. */
    @Test
    void newlyTakenSeatIsNotShownAsPartlyFree(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder.resolve("node"));
                var browser = new Browser(folder.resolve("profile"), 390, 780)) {
            browser.open(node.uri("/icon.svg"));
            assertThat(browser.run("""
                    const { standing } = await import('/standing.js');
                    const at = (seconds) => new Date(Date.now() + seconds * 1000);
                    const seat = { id: 1, taken: [{ start_time: at(-1).toJSON(), end_time: at(3600).toJSON() }] };
                    return standing(seat, { from: at(-62), until: at(3600), closing: at(7200) }, []).kind;
                    """)).isEqualTo("taken");
        }
    }

    /** The library never closes, and seats can be reserved for the same day only. */
    @Test
    void requestedPeriodEndsAtMidnightIfTheNextDayCannotBeReservedYet(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder.resolve("node"));
                var browser = new Browser(folder.resolve("profile"), 390, 780)) {
            browser.open(node.uri("/icon.svg"));
            assertThat(browser.run("""
                    const { date, moment, useZone } = await import('/times.js');
                    const { page } = await import('/student/page.js');
                    const { wanted } = await import('/student/reservations/wish.js');
                    const fromNoon = new Date().getUTCHours() - 12; // so it is midday there, whenever this runs
                    useZone(`Etc/GMT${fromNoon < 0 ? '' : '+'}${fromNoon}`);
                    const day = 24 * 3_600_000;
                    const midnight = moment(date(new Date()), '00:00').getTime() + day;
                    const span = (from, until) => ({
                      start_time: new Date(midnight + from).toISOString(),
                      end_time: new Date(midnight + until).toISOString(),
                    });
                    const ends = (rules, ...open) => {
                      Object.assign(page, { rules, open, minutes: 240, start: new Date(midnight - 3_600_000) });
                      return (wanted().until.getTime() - midnight) / 60_000;
                    };
                    return [
                      ends({ ahead_days_max: 0 }, span(-day, 0), span(0, day)),
                      ends({ ahead_days_max: 0 }, span(-day / 2, 7_200_000)),
                      ends({ ahead_days_max: 1 }, span(-day, 0), span(0, day)),
                      ends({}, span(-day, 0), span(0, day)),
                    ].join(' ');
                    """)).isEqualTo("0 120 180 180");
        }
    }
}
