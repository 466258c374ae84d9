package dlsms.feature.doctor;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.integration.language.ShortList;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Finds the programs and devices whose last key has expired, or expires soon or at an unknown time. */
final class KeyFindings {

    private static final Duration WARNING_LEAD_TIME = Duration.ofDays(30);
    private static final Duration PROBLEM_LEAD_TIME = Duration.ofDays(7);
    private static final int NAMES_MAX = 20;

    private KeyFindings() {}

    /** @param programs the accounts of all programs and devices */
    static List<Finding> of(List<User> programs, Instant now) {
        var expired = new TreeMap<LocalDate, List<String>>();
        var expiring = new TreeMap<LocalDate, List<String>>();
        programs.forEach(program -> program.security().keys().stream()
                .max(Comparator.comparing(IssuedKey::expiresAt))
                .filter(key -> isExpiring(key, now))
                .ifPresent(key -> (now.isBefore(key.expiresAt()) ? expiring : expired)
                        .computeIfAbsent(day(key.expiresAt()), first -> new ArrayList<>())
                        .add(program.studentId())));
        var found = new ArrayList<Finding>();
        expired.forEach((end, accounts) ->
                found.add(CheckTopic.KEYS.problem("Keys expired on " + end + ": " + advice(accounts))));
        expiring.forEach((end, accounts) -> found.add(finding(end, accounts, now)));
        List<String> unrecorded = programs.stream()
                .filter(KeyFindings::hasOnlyUnrecordedKeys)
                .map(User::studentId)
                .toList();
        if (!unrecorded.isEmpty()) {
            found.add(
                    CheckTopic.KEYS.warning("Keys from before level 4 expire without warning: " + advice(unrecorded)));
        }
        return found.isEmpty()
                ? List.of(CheckTopic.KEYS.ok("No key of a program or device needs to be replaced."))
                : found;
    }

    /**
     * Returns whether the program has keys but no record of them. Every program is created with a key, so this holds if
     * it has no records and was never signed out. A sign-out revokes all keys and deletes their records.
     */
    private static boolean hasOnlyUnrecordedKeys(User program) {
        return program.security().keys().isEmpty()
                && program.details().signedOutTime().isEmpty();
    }

    /** Ignores keys whose whole lifetime is shorter than the warning period, because they are meant to expire. */
    private static boolean isExpiring(IssuedKey key, Instant now) {
        return key.expiresAt().isBefore(now.plus(WARNING_LEAD_TIME))
                && key.expiresAt().isAfter(key.created().plus(WARNING_LEAD_TIME));
    }

    private static Finding finding(LocalDate end, List<String> accounts, Instant now) {
        String text = "Keys expire on " + end + ": " + advice(accounts);
        return end.isAfter(day(now.plus(PROBLEM_LEAD_TIME)))
                ? CheckTopic.KEYS.warning(text)
                : CheckTopic.KEYS.problem(text);
    }

    private static String advice(List<String> accounts) {
        return ShortList.of(accounts.stream().sorted().toList(), NAMES_MAX)
                + ". Give each a new key under the same name, or revoke it with 'dlsms user sign-out ID'.";
    }

    private static LocalDate day(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
