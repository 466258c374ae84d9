package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.tier.Tier;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Times pages of the staff's list on one node with 480,000 reservations, for docs/contributing/benchmarks.md. Run it
 * with {@code bin/build && bin/test ListBenchmark} on an idle machine.
 *
 * <p>It asks over HTTP for 100 rows, 21 times for each filter. The node has three libraries and 30,000 people, and half
 * of the reservations are past.
 */
@Tier.All
class ListBenchmark {

    private static final int SEATS = 6_000;
    private static final int ACCOUNTS = 30_000;
    private static final int HALF = 240_000;
    private static final int REPETITIONS = 21;
    private static final String PAGE = "?over=true&omit_continued=true&order_by_start=true&page_size=100";

    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private LargeLibrary staff;

    @Test
    @Timeout(1_800)
    void measure() {
        try (var cluster = RealCluster.start("ListBenchmark", 1, List.of())) {
            RealNode node = cluster.node(0);
            staff = new LargeLibrary(node, cluster.operatorToken());
            int series = fill();
            node.terminate();
            node.launch();
            node.awaitReady();
            System.out.println("in ms: first, median, longest wait of another reader");
            measure("a past day", "Library0/reservations", days(-3, 1), 667);
            measure("a future day", "Library0/reservations", days(2, 1), 2_000);
            measure("all days, all libraries", "-/reservations", "", 2 * HALF + 12);
            String token = page("-/reservations", days(-100, 200))
                    .get("next_page_token")
                    .getAsString();
            measure("a later page", "-/reservations", "&page_token=" + token, 2 * HALF + 12);
            measure("an area", "Library1/reservations", "&area=Room10", 16_000);
            measure("a person", "-/reservations", "&user=student:U0000007", 16);
            measure("a common status", "-/reservations", "&statuses=COMPLETED", HALF);
            measure("a rare status", "-/reservations", "&statuses=CANCELLED", 1);
            measure("a series", "-/reservations", "&series_id=" + series, 12);
            measure("totals by person", "-/reservationTotals", "", ACCOUNTS);
        }
    }

    /** Returns the number of the only series, whose first date is cancelled. */
    private int fill() {
        assertImported(staff.importSeats(SEATS));
        assertImported(staff.importAccounts(0, ACCOUNTS));
        assertImported(staff.importHistory(HALF, SEATS, ACCOUNTS));
        assertImported(staff.importReservations(0, HALF, SEATS, ACCOUNTS));
        String course = "{'user':'student:U0000001','weeks':12,'reservations':"
                + "[{'seat_id':1,'start_time':'%sT14:00:00Z','end_time':'%<sT16:00:00Z'}]}";
        int series = staff.call("POST /v1/reservations:batchCreate", course.formatted(today.plusDays(3)))
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsInt();
        staff.call("POST /v1/reservations/" + series + ":cancel", "{}");
        return series;
    }

    private String days(int fromToday, int count) {
        return "&start_time=%sT00:00:00Z&end_time=%sT00:00:00Z"
                .formatted(today.plusDays(fromToday), today.plusDays(fromToday + count));
    }

    private JsonObject page(String list, String filter) {
        return staff.call("GET /v1/branches/" + list + PAGE + filter, "");
    }

    private void measure(String name, String list, String filter, int count) {
        staff.measure(
                name,
                REPETITIONS,
                _ -> assertThat(page(list, filter).get("total_size").getAsInt()).isEqualTo(count));
    }
}
