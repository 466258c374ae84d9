package dlsms.core.model;

import dlsms.core.model.value.StableHash;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * The totals of the daily draw for one branch and day.
 *
 * @param winners the number of entries that got their first preference, their second, and so on
 */
public record DrawResult(int number, String branch, LocalDate day, List<Integer> winners, int withoutSeat)
        implements DailyDrawRecord {

    /** The number of days for which a result is kept. */
    public static final int RETENTION_DAYS = 60;

    public DrawResult {
        winners = List.copyOf(winners);
    }

    public int entryCount() {
        return withoutSeat + winners.stream().mapToInt(count -> count).sum();
    }

    /** @param preference the index of the preference that the winner got */
    public DrawResult withWinner(int preference) {
        var counts = new ArrayList<>(winners);
        while (counts.size() <= preference) {
            counts.add(0);
        }
        counts.set(preference, counts.get(preference) + 1);
        return new DrawResult(number, branch, day, counts, withoutSeat);
    }

    public DrawResult withLoser() {
        return new DrawResult(number, branch, day, winners, withoutSeat + 1);
    }

    @Override
    public void hashInto(StableHash hash) {
        hash.add("result").add(number).add(branch).add(day.toEpochDay()).add(withoutSeat);
        winners.forEach(count -> hash.add(count));
    }
}
