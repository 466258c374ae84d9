package dlsms.feature.doctor;

import dlsms.core.seat.IssuedKey;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the programs and devices whose last key expires soon. */
final class KeyFindings {

    private static final Duration WARNING_BEFORE = Duration.ofDays(30);
    private static final Duration PROBLEM_BEFORE = Duration.ofDays(7);
    private static final int NAMES_MAX = 20;

    private KeyFindings() {}

    /** @param keys the valid keys, by the ID of their account */
    static List<Finding> of(SortedMap<String, List<IssuedKey>> keys, Instant now) {
        var byDay = new TreeMap<LocalDate, List<String>>();
        keys.forEach((account, valid) -> valid.stream()
                .max(Comparator.comparing(IssuedKey::until))
                .filter(key -> isEnding(key, now))
                .ifPresent(key -> byDay.computeIfAbsent(day(key.until()), first -> new ArrayList<>())
                        .add(account)));
        return byDay.isEmpty()
                ? List.of(Topic.KEYS.ok("No key of a program or device needs to be replaced."))
                : byDay.entrySet().stream()
                        .map(each -> finding(each.getKey(), each.getValue(), now))
                        .toList();
    }

    /** A key that was issued for less time than the warning is meant to expire. */
    private static boolean isEnding(IssuedKey key, Instant now) {
        return key.until().isBefore(now.plus(WARNING_BEFORE))
                && key.until().isAfter(key.created().plus(WARNING_BEFORE));
    }

    private static Finding finding(LocalDate end, List<String> accounts, Instant now) {
        int more = accounts.size() - NAMES_MAX;
        String text = "Keys expire on " + end + ": "
                + String.join(", ", accounts.stream().limit(NAMES_MAX).toList())
                + (more > 0 ? " and " + more + " more" : "")
                + ". Give each a new key under the same name, or revoke it with 'dlsms user sign-out ID'.";
        return end.isAfter(day(now.plus(PROBLEM_BEFORE))) ? Topic.KEYS.warning(text) : Topic.KEYS.problem(text);
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
