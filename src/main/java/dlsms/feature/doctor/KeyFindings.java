package dlsms.feature.doctor;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.integration.language.AbbreviatedList;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the programs and devices that may need a new key: their last key of some kind has expired, will expire
 * soon, or has an unknown expiry time. Also finds the programs whose keys have lost rights with their owners.
 */
final class KeyFindings {

    private static final Duration WARNING_LEAD_TIME = Duration.ofDays(30);
    private static final Duration PROBLEM_LEAD_TIME = Duration.ofDays(7);
    private static final int LISTED_ACCOUNTS_MAX = 20;

    private KeyFindings() {}

    /** The keys of one kind that expire on one day. */
    private record Expiry(boolean isFuture, LocalDate date, String kind) {

        static final Comparator<Expiry> ORDER = Comparator.comparing(Expiry::isFuture)
                .thenComparing(Expiry::date)
                .thenComparing(Expiry::kind);
    }

    /** @param programs the accounts of all programs and devices */
    static List<Finding> of(List<User> programs, Function<UserId, Rights> rightsOfOwner, Instant now) {
        var accountsByExpiry = new TreeMap<Expiry, List<String>>(Expiry.ORDER);
        programs.forEach(program -> lastKeyOfEachKind(program).stream()
                .filter(key -> isExpiring(key, now))
                .map(key -> new Expiry(now.isBefore(key.expiresAt()), toUtcDate(key.expiresAt()), key.kind()))
                .forEach(expiry -> accountsByExpiry
                        .computeIfAbsent(expiry, first -> new ArrayList<>())
                        .add(program.studentId())));
        Set<String> programNames = programs.stream()
                .map(program -> program.studentId().substring(MachineAccountIds.PROGRAM_PREFIX.length()))
                .collect(Collectors.toSet());
        var findings = new ArrayList<Finding>();
        accountsByExpiry.forEach((expiry, accounts) -> warnings(expiry, accounts, programNames).stream()
                .map(warning -> warning.escalatedIf(!expiry.date().isAfter(toUtcDate(now.plus(PROBLEM_LEAD_TIME)))))
                .forEach(findings::add));
        List<String> unrecordedAccounts = programs.stream()
                .filter(KeyFindings::hasOnlyUnrecordedKeys)
                .map(User::studentId)
                .toList();
        if (!unrecordedAccounts.isEmpty()) {
            findings.add(CheckTopic.KEYS.warning(
                    "Keys from before release 1.0 expire without warning: " + formatAccounts(unrecordedAccounts)
                            + ". Programs and devices get their new keys in different ways."));
        }
        programs.stream()
                .filter(program -> hasOnlyLimitedKeys(program, rightsOfOwner, now))
                .limit(LISTED_ACCOUNTS_MAX)
                .forEach(program -> findings.add(CheckTopic.KEYS.problem(
                        "The keys of " + program.studentId() + " have lost rights, because their owner has.",
                        Remedy.ADOPT_KEYS,
                        program.studentId())));
        return findings.isEmpty()
                ? List.of(CheckTopic.KEYS.ok("No key of a program or device needs to be replaced."))
                : findings;
    }

    private static boolean hasOnlyLimitedKeys(User program, Function<UserId, Rights> rightsOfOwner, Instant now) {
        List<IssuedKey> keys = program.security().validKeysAt(now).stream()
                .filter(IssuedKey::isApiKey)
                .toList();
        return !keys.isEmpty()
                && keys.stream()
                        .noneMatch(key -> rightsOfOwner.apply(key.owner()).includes(program.rights()));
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
        // Compare days, because all keys that expire on one day must be in the one email about that day.
        return toUtcDate(key.expiresAt()).isBefore(toUtcDate(now.plus(WARNING_LEAD_TIME)))
                && key.expiresAt().isAfter(key.created().plus(WARNING_LEAD_TIME));
    }

    /** A key replaces only keys of its own kind: a screen accepts neither an API key nor a gate's key. */
    private static Collection<IssuedKey> lastKeyOfEachKind(User program) {
        return program.security().keys().stream()
                .collect(Collectors.toMap(
                        IssuedKey::kind,
                        key -> key,
                        BinaryOperator.maxBy(Comparator.comparing(IssuedKey::expiresAt)),
                        TreeMap::new))
                .values();
    }

    /**
     * Returns a warning for each program, because each has its own command, or one for all devices. An account whose ID
     * is another program's name gets no command, because that would renew the other's key.
     */
    private static List<Finding> warnings(Expiry expiry, List<String> accounts, Set<String> programNames) {
        String prefix = (expiry.isFuture() ? "Keys expire on " : "Keys expired on ") + expiry.date() + ": ";
        if (!expiry.kind().equals(IssuedKey.API)) {
            return List.of(CheckTopic.KEYS.warning(prefix + formatAccounts(accounts)
                    + ". On the staff page \"Screens and gates\" (/staff#screens), create a "
                    + expiry.kind().toLowerCase(Locale.ROOT).replace('_', ' ')
                    + " key for each, with the same name and place, and put it into the device."));
        }
        List<String> withCommand = accounts.stream()
                .filter(account -> !programNames.contains(account))
                .sorted()
                .limit(LISTED_ACCOUNTS_MAX)
                .toList();
        var findings = new ArrayList<Finding>();
        withCommand.forEach(
                account -> findings.add(CheckTopic.KEYS.warning(prefix + account, Remedy.RENEW_API_KEY, account)));
        List<String> others = accounts.stream()
                .filter(account -> !withCommand.contains(account))
                .toList();
        if (!others.isEmpty()) {
            findings.add(CheckTopic.KEYS.warning(prefix + formatAccounts(others)));
        }
        return findings;
    }

    private static String formatAccounts(List<String> accounts) {
        return AbbreviatedList.of(accounts.stream().sorted().toList(), LISTED_ACCOUNTS_MAX);
    }

    private static LocalDate toUtcDate(Instant time) {
        return LocalDate.ofInstant(time, ZoneOffset.UTC);
    }
}
