package dlsms.feature.doctor;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.integration.language.AbbreviatedList;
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
        var expiredByDate = new TreeMap<LocalDate, List<String>>();
        var expiringByDate = new TreeMap<LocalDate, List<String>>();
        programs.forEach(program -> program.security().keys().stream()
                .max(Comparator.comparing(IssuedKey::expiresAt))
                .filter(key -> isExpiring(key, now))
                .ifPresent(key -> (now.isBefore(key.expiresAt()) ? expiringByDate : expiredByDate)
                        .computeIfAbsent(toUtcDate(key.expiresAt()), first -> new ArrayList<>())
                        .add(program.studentId())));
        var findings = new ArrayList<Finding>();
        expiredByDate.forEach((expiryDate, accounts) ->
                findings.add(CheckTopic.KEYS.problem("Keys expired on " + expiryDate + ": " + formatAdvice(accounts))));
        expiringByDate.forEach((expiryDate, accounts) -> findings.add(expiryFinding(expiryDate, accounts, now)));
        List<String> unrecordedAccounts = programs.stream()
                .filter(KeyFindings::hasOnlyUnrecordedKeys)
                .map(User::studentId)
                .toList();
        if (!unrecordedAccounts.isEmpty()) {
            findings.add(CheckTopic.KEYS.warning(
                    "Keys from before level 4 expire without warning: " + formatAdvice(unrecordedAccounts)));
        }
        return findings.isEmpty()
                ? List.of(CheckTopic.KEYS.ok("No key of a program or device needs to be replaced."))
                : findings;
    }

    /**
     * Returns whether the program has only keys that were issued before keys were recorded. Every program is created
     * with a key, and a sign-out revokes all keys and deletes their records. So a program that has no key records and
     * was never signed out must have an unrecorded key.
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

    private static Finding expiryFinding(LocalDate expiryDate, List<String> accounts, Instant now) {
        String text = "Keys expire on " + expiryDate + ": " + formatAdvice(accounts);
        return expiryDate.isAfter(toUtcDate(now.plus(PROBLEM_LEAD_TIME)))
                ? CheckTopic.KEYS.warning(text)
                : CheckTopic.KEYS.problem(text);
    }

    private static String formatAdvice(List<String> accounts) {
        return AbbreviatedList.of(accounts.stream().sorted().toList(), NAMES_MAX)
                + ". Give each a new key under the same name, or revoke it with 'dlsms user sign-out ID'.";
    }

    private static LocalDate toUtcDate(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
