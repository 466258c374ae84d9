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

/**
 * Finds the programs and devices that may need a new key: their last key has expired, will expire soon, or has an
 * unknown expiry time.
 */
final class KeyFindings {

    private static final Duration WARNING_LEAD_TIME = Duration.ofDays(30);
    private static final Duration PROBLEM_LEAD_TIME = Duration.ofDays(7);
    private static final int LISTED_ACCOUNTS_MAX = 20;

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
     * Returns whether all of the program's keys date from before the cluster kept records of keys. This is inferred:
     * every program is created with a key, which is revoked by signing the program out. So a program that was never
     * signed out has a key, even if it has no key records. After a sign-out, both the keys and their records are gone.
     */
    private static boolean hasOnlyUnrecordedKeys(User program) {
        return program.security().keys().isEmpty()
                && program.details().signedOutTime().isEmpty();
    }

    /**
     * Returns whether the key has expired or will expire within the warning period. Returns false for a key whose whole
     * lifetime fits in that period, because such a key is meant to be temporary.
     */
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
        return AbbreviatedList.of(accounts.stream().sorted().toList(), LISTED_ACCOUNTS_MAX)
                + ". Give each a new key under the same name, or revoke it with 'dlsms user sign-out ID'.";
    }

    private static LocalDate toUtcDate(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
