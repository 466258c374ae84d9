package dlsms.feature.privacy;

import dlsms.core.model.BookingRule;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.ProfileField;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.state.AccountReview;
import dlsms.wire.v1.DataCategory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the categories of personal data in a cluster. A category is listed if the settings let it arise, because
 * the record is filed before anybody uses the library. It stays listed while some of its data is stored.
 */
final class DataCategoryProtos {

    private static final String ACCOUNT_LIFETIME_PHRASE = "as long as the account";

    private final Installation.Servers servers;
    private final boolean allowsPasswords;
    private final PersonalDataInventory inventory;
    private final List<DataCategory> categories = new ArrayList<>();

    DataCategoryProtos(Installation installation, PersonalDataInventory inventory) {
        this.servers = installation.servers();
        this.allowsPasswords = installation.security().allowsPasswords();
        this.inventory = inventory;
    }

    List<DataCategory> buildAll() {
        addAccounts();
        addReservations();
        if (inventory.hasLoans()) {
            addLoans();
        }
        addActivityRecords();
        addMessages();
        addLogs();
        return categories;
    }

    private void add(String id, String description, String purpose, String source, String retentionText) {
        categories.add(DataCategory.newBuilder()
                .setId(id)
                .setWhat(description)
                .setWhy(purpose)
                .setSource(source)
                .setHowLong(retentionText)
                .build());
    }

    private void addAccounts() {
        String fields = Stream.of(ProfileField.values())
                .map(field -> ", " + title(field))
                .collect(Collectors.joining());
        boolean recordsLastUse = inventory.retention().unusedMonths() > 0
                || inventory.anyUserMatches(user -> user.lifecycle().lastUsed().isPresent());
        add(
                "accounts",
                "accounts: student ID, name, role, blocks, time of creation" + fields
                        + (recordsLastUse ? ", last use" : ""),
                "to know who has a seat, and which rules apply",
                servers.signIn().isEmpty() ? "the person, staff or an import" : "the sign-in, staff or an import",
                accountRetentionText(inventory.retention()));
        if (allowsPasswords
                || inventory.anyUserMatches(user -> !user.passwordHash().isEmpty()
                        || user.details().signInCode().isPresent())) {
            add(
                    "passwords",
                    "a hash of the password or of a one-time code",
                    "to sign in",
                    "the person",
                    ACCOUNT_LIFETIME_PHRASE);
        }
        add(
                "credentials",
                "signed-out sessions, the seed of an authenticator app, and who created a program's key",
                "to protect accounts",
                "the person, staff",
                ACCOUNT_LIFETIME_PHRASE);
        if (TermsOfUse.of(inventory.library()).version() > 0) {
            add(
                    "terms",
                    "the accepted version of the terms of use, and the time of acceptance",
                    "to know who has agreed to the terms",
                    "the person",
                    ACCOUNT_LIFETIME_PHRASE);
        }
        if (!servers.signIn().isEmpty()
                || inventory.anyUserMatches(user -> !user.details().identities().isEmpty())) {
            add(
                    "identities",
                    "the person's permanent name at the university's sign-in service",
                    "to keep others from getting the account",
                    "the sign-in",
                    ACCOUNT_LIFETIME_PHRASE + ", or until staff remove the link");
        }
    }

    private static String title(ProfileField field) {
        return switch (field) {
            case GROUP -> "group";
            case CARD -> "number of the library card";
            case EMAIL -> "mail address and whether mails to it are returned";
            case LANGUAGE -> "language";
            case MESSAGES -> "choice of messages";
        };
    }

    private static String accountRetentionText(RetentionPeriods periods) {
        return periods.unusedMonths() == 0
                ? "until staff erase or end the account"
                : "until the account has not been used for " + pluralize(periods.unusedMonths(), "month")
                        + " and " + AccountReview.NOTICE_PERIOD.toDays()
                        + " days have passed after a warning, or until staff"
                        + " erase or end it. Accounts of staff, operators and programs don't end by themselves";
    }

    static String pluralize(int number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }

    private void addReservations() {
        add(
                "reservations",
                "reservations: seat, times, a wish for a window or quiet,"
                        + " check-in and its proof, breaks, reports of an empty seat, also from the staff's rounds,"
                        + " and whether staff then cleared it; guests and their"
                        + " answers, who of them is in the room while it is in use, approval, outcome,"
                        + " whether staff made them; their purpose and the answer to a room question,"
                        + " which an erasure deletes",
                "to give out seats and rooms, and for reports",
                "the person, guests, staff, other users",
                reservationRetentionText(inventory.retention()));
        add(
                "waitlist",
                "waitlist entries: the wanted place and time, and the offered seat",
                "to offer free seats in turn, and to count the requests that got no seat",
                "the person",
                "until the entry is removed or replaced" + nameRetentionClause("the wait is over")
                        + "; the area and period of an unmet request remain in totals without names");
        if (inventory.has(BookingRule.DAILY_DRAW)
                || inventory.anyUserMatches(
                        user -> !user.details().history().drawPriority().equals(DrawPriority.NONE))) {
            add(
                    "draw_entries",
                    "entries in the daily draw: period, preferences, guests, room answer, weekdays;"
                            + " the number of lost draws",
                    "to give out seats in random order, starting with the people who lost most often",
                    "the person, the system",
                    "an entry until its last draw; the number until the end of the next reservation that is won,"
                            + " or of the account");
        }
    }

    private static String reservationRetentionText(RetentionPeriods periods) {
        int nameRetentionDays = periods.namesDays();
        int retentionDays = periods.retentionDays();
        if (nameRetentionDays > 0 && (retentionDays == 0 || nameRetentionDays <= retentionDays)) {
            return pluralize(nameRetentionDays, "day")
                    + " after the end (keep_names_days); then only totals without names remain";
        }
        return retentionDays > 0
                ? pluralize(retentionDays, "day") + " after the end (retention_days)"
                : "forever; after an erasure under a number without a name";
    }

    private void addLoans() {
        add(
                "loans",
                "long loans: place, period, extension, number and state of the key, reminders,"
                        + " the days of use of a lent seat",
                "to lend lockers, carrels and seats, to get their keys back, and to find unused seats",
                "the person, staff",
                loanRetentionText("the loan's end and the key's return"));
        add(
                "applications",
                "applications for places: random ticket, weight by group, wishes, rank, offered place, why it left",
                "to give places by a draw that anybody can check. The order follows automatically from a public number",
                "the person, the system, staff",
                loanRetentionText("the end of the allocation's period"));
    }

    private String loanRetentionText(String end) {
        int nameRetentionDays = inventory.retention().namesDays();
        int loanRetentionDays = (int) LoanLimits.RETENTION.toDays();
        return nameRetentionDays > 0 && nameRetentionDays < loanRetentionDays
                ? pluralize(nameRetentionDays, "day") + " after " + end + " (keep_names_days); without the name "
                        + pluralize(loanRetentionDays, "day")
                : pluralize(loanRetentionDays, "day") + " after " + end;
    }

    /**
     * Returns the phrase that says when keep_names_days removes an item.
     *
     * @param condition what must be true of the item in addition to its age; may be empty
     */
    private String nameRetentionClause(String condition) {
        int days = inventory.retention().namesDays();
        return days == 0
                ? ", at most " + ACCOUNT_LIFETIME_PHRASE
                : ", or after " + pluralize(days, "day") + (condition.isEmpty() ? "" : " if " + condition);
    }

    private void addActivityRecords() {
        if (inventory.has(BookingRule.NO_SHOWS_MAX)
                || inventory.anyUserMatches(user -> !user.details().noShows().isEmpty()
                        || !user.details().history().localPenalties().isEmpty()
                        || user.details().pausedUntil().isPresent())) {
            add(
                    "no_shows",
                    "times of missed reservations, and the pauses that they caused",
                    "to apply the library's rule on no-shows, which pauses an account automatically",
                    "the system",
                    "until later ones replace them or staff forgive them" + nameRetentionClause("no rule counts them"));
        }
        if (inventory.rules().stream()
                        .anyMatch(rules -> QuotaPeriod.ALL.stream().anyMatch(period -> period.isLimitedBy(rules)))
                || inventory.anyUserMatches(
                        user -> !user.details().history().uses().isEmpty())) {
            add(
                    "uses",
                    "minutes and number of reservations by area in a week, month or term",
                    "to apply the library's limits",
                    "the system",
                    "until a later period replaces them" + nameRetentionClause("their period is over"));
        }
        add(
                "former_groups",
                "the groups that the person was in, and until when",
                "to keep the reports of past days unchanged",
                "the system",
                "until later ones replace them" + nameRetentionClause(""));
        add(
                "problem_reports",
                "reports of occupied or broken seats: the times of the person's latest ones, and the free text that"
                        + " describes a broken seat, with its author",
                "to have seats repaired, and to limit the number of reports",
                "the person",
                "the times until later reports replace them" + nameRetentionClause("")
                        + ", but not while their report is open"
                        + "; the text while the seat has the report, or until an erasure");
        if (inventory.has(BookingRule.NO_SHOWS_USE_QUOTA)
                || inventory.has(BookingRule.LIMITS_FOR_GUESTS)
                || inventory.anyUserMatches(
                        user -> !user.details().history().charges().isEmpty())) {
            add(
                    "quota_charges",
                    "seat and time of missed reservations and of stays as a guest that count towards a quota",
                    "to apply the library's limits",
                    "the system",
                    "until later ones replace those that no longer count"
                            + nameRetentionClause("their period is over"));
        }
        if (inventory.hasRooms()
                || inventory.anyUserMatches(
                        user -> !user.details().history().missedMeetings().isEmpty())) {
            add(
                    "missed_meetings",
                    "the latest rooms that the person had confirmed as a guest, and that were released as no-shows",
                    "to withdraw the no-show if a gate reports the person's entry late",
                    "the system",
                    "until later ones replace them" + nameRetentionClause(""));
        }
        if (inventory.hasGates()
                || inventory.anyUserMatches(
                        user -> user.details().history().passage().isPresent())) {
            add(
                    "passages",
                    "branch, time and direction of the newest passage through a gate",
                    "to check in and to count breaks",
                    "the gates",
                    "until the next passage" + nameRetentionClause(""));
        }
    }

    private void addMessages() {
        if (!servers.push().isEmpty()
                || inventory.anyUserMatches(
                        user -> !user.details().subscriptions().isEmpty())) {
            add(
                    "push_subscriptions",
                    "address and keys of each browser that shows notifications",
                    "to tell the person when no page is open",
                    "the person's browser, with their permission",
                    "until the person turns them off or signs out, at most " + ACCOUNT_LIFETIME_PHRASE);
        }
        if (!servers.mail().isEmpty()
                || !servers.push().isEmpty()
                || !inventory.webhooks().isEmpty()) {
            add(
                    "messages",
                    "messages that wait, and who was told of the last 20 changes by staff",
                    "to tell people what happens to their seats",
                    "the system",
                    "until they are sent or out of date; the list until later changes replace it");
        }
    }

    private void addLogs() {
        add(
                "changes",
                "who changed what and when, the reasons that staff gave, and the notices that follow from it",
                "to keep the nodes equal, to tell people, and to settle disputes",
                "the system, staff",
                servers.postgres().isEmpty()
                        ? "as long as the nodes keep their history of changes"
                        : "as long as the history of changes on the nodes and the audit log in PostgreSQL");
        add(
                "network_addresses",
                "network addresses, with sign-ins and refused calls",
                "to ward off attacks",
                "the connection",
                "as long as the logs are kept");
    }
}
