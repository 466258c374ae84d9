package dlsms.feature.privacy;

import dlsms.core.seat.AccountSecurity;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.DrawPriority;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.state.AccountReview;
import dlsms.wire.v1.DataCategory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the categories of personal data in a cluster. A category is listed if its feature is enabled, or if some of
 * its data is still stored.
 */
final class DataCategoryMessages {

    private static final String WITH_ACCOUNT = "as long as the account";

    private final Installation.Servers servers;
    private final PersonalDataInventory held;
    private final List<DataCategory> all = new ArrayList<>();

    DataCategoryMessages(Installation.Servers servers, PersonalDataInventory held) {
        this.servers = servers;
        this.held = held;
    }

    List<DataCategory> all() {
        addAccounts();
        addReservations();
        if (held.lends()) {
            addLoans();
        }
        addConduct();
        addMessages();
        addLogs();
        return all;
    }

    private void add(String id, String what, String why, String source, String howLong) {
        all.add(DataCategory.newBuilder()
                .setId(id)
                .setWhat(what)
                .setWhy(why)
                .setSource(source)
                .setHowLong(howLong)
                .build());
    }

    private void addAccounts() {
        String fields = Stream.of(ProfileField.values())
                .filter(field -> held.anybody(user -> isSet(user.standing().profile(), field)))
                .map(field -> ", " + title(field))
                .collect(Collectors.joining());
        boolean notesUse = held.keeping().unusedMonths() > 0
                || held.anybody(user -> user.life().used().isPresent());
        add(
                "accounts",
                "accounts: student ID, name, role, blocks, time of creation" + fields + (notesUse ? ", last use" : ""),
                "to know who has a seat, and which rules apply",
                servers.signIn().isEmpty() ? "the person, staff or an import" : "the sign-in, staff or an import",
                accountsKept(held.keeping()));
        if (held.anybody(
                user -> !user.passwordHash().isEmpty() || user.standing().code().isPresent())) {
            add("passwords", "a hash of the password or of a one-time code", "to sign in", "the person", WITH_ACCOUNT);
        }
        if (held.anybody(user -> !user.security().equals(AccountSecurity.NONE))) {
            add(
                    "credentials",
                    "signed-out sessions, the seed of an authenticator app, and who created a program's key",
                    "to protect accounts",
                    "the person, staff",
                    WITH_ACCOUNT);
        }
        if (TermsOfUse.of(held.library()).version() > 0) {
            add(
                    "terms",
                    "the accepted version of the terms of use, and the time of acceptance",
                    "to know who has agreed to the terms",
                    "the person",
                    WITH_ACCOUNT);
        }
        if (!servers.signIn().isEmpty()
                || held.anybody(user -> !user.standing().identities().isEmpty())) {
            add(
                    "identities",
                    "the person's permanent name at the university's sign-in service",
                    "to keep others from getting the account",
                    "the sign-in",
                    WITH_ACCOUNT + ", or until staff remove the link");
        }
    }

    private static boolean isSet(Profile profile, ProfileField field) {
        return !(field == ProfileField.LANGUAGE ? profile.messageLanguage() : profile.get(field)).isEmpty();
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

    private static String accountsKept(RetentionPeriods keeping) {
        return keeping.unusedMonths() == 0
                ? "until staff erase or end the account"
                : "until the account has not been used for " + count(keeping.unusedMonths(), "month")
                        + " and " + AccountReview.WARNING.toDays() + " days have passed after a warning, or until staff"
                        + " erase or end it. Accounts of staff, operators and programs don't end by themselves";
    }

    static String count(int number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }

    private void addReservations() {
        add(
                "reservations",
                "reservations: seat, times, check-in and its proof, breaks, reports of an empty seat, guests and their"
                        + " answers, who of them is in the room while it is in use, approval, outcome;"
                        + " the answer to a room question, which an erasure deletes",
                "to give out seats and rooms, and for reports",
                "the person, guests, staff, other users",
                reservationsKept(held.keeping()));
        add(
                "waitlist",
                "waitlist entries: the wanted place and time, and the offered seat",
                "to offer free seats in turn",
                "the person",
                "until the entry is removed or replaced" + orOld("the wait is over"));
        if (held.has(BookingRule.DAILY_DRAW)
                || held.anybody(
                        user -> !user.standing().history().drawPriority().equals(DrawPriority.NONE))) {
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

    private static String reservationsKept(RetentionPeriods keeping) {
        int names = keeping.namesDays();
        int retention = keeping.retentionDays();
        if (names > 0 && (retention == 0 || names <= retention)) {
            return count(names, "day") + " after the end (keep_names_days); then only totals without names remain";
        }
        return retention > 0
                ? count(retention, "day") + " after the end (retention_days)"
                : "forever; after an erasure under a number without a name";
    }

    private void addLoans() {
        add(
                "loans",
                "long loans: place, period, extension, number and state of the key, reminders",
                "to lend lockers, carrels and seats, and to get their keys back",
                "the person, staff",
                loansKept("the loan's end and the key's return"));
        add(
                "applications",
                "applications for places: random ticket, weight by group, wishes, rank, offered place, why it left",
                "to give places by a draw that anybody can check. The order follows automatically from a public number",
                "the person, the system, staff",
                loansKept("the end of the allocation's period"));
    }

    private String loansKept(String end) {
        int names = held.keeping().namesDays();
        int kept = (int) LoanLimits.KEPT.toDays();
        return names > 0 && names < kept
                ? count(names, "day") + " after " + end + " (keep_names_days); without the name " + count(kept, "day")
                : count(kept, "day") + " after " + end;
    }

    /**
     * Returns the phrase that says when keep_names_days removes an item.
     *
     * @param condition what must be true of the item in addition to its age; may be empty
     */
    private String orOld(String condition) {
        int days = held.keeping().namesDays();
        return days == 0
                ? ", at most " + WITH_ACCOUNT
                : ", or after " + count(days, "day") + (condition.isEmpty() ? "" : " if " + condition);
    }

    private void addConduct() {
        if (held.has(BookingRule.NO_SHOWS_MAX)
                || held.anybody(user -> !user.standing().noShows().isEmpty()
                        || !user.standing().history().localPenalties().isEmpty()
                        || user.standing().pausedUntil().isPresent())) {
            add(
                    "no_shows",
                    "times of missed reservations, and the pauses that they caused",
                    "to apply the library's rule on no-shows, which pauses an account automatically",
                    "the system",
                    "until later ones replace them or staff forgive them" + orOld("no rule counts them"));
        }
        if (held.anybody(user -> !user.standing().history().uses().isEmpty())) {
            add(
                    "uses",
                    "minutes and number of reservations by area in a week, month or term",
                    "to apply the library's limits",
                    "the system",
                    "until a later period replaces them" + orOld("their period is over"));
        }
        if (held.anybody(user -> !user.standing().history().problemReports().isEmpty())) {
            add(
                    "problem_reports",
                    "times of the person's latest reports of occupied or broken seats",
                    "to limit the number of reports in a day",
                    "the person",
                    "until later reports replace them" + orOld(""));
        }
        if (held.anybody(user -> !user.standing().history().missedMeetings().isEmpty())) {
            add(
                    "missed_meetings",
                    "the latest rooms that the person had confirmed as a guest, and that were released as no-shows",
                    "to withdraw the no-show if a gate reports the person's entry late",
                    "the system",
                    "until later ones replace them" + orOld(""));
        }
        if (held.anybody(user -> user.standing().history().passage().isPresent())) {
            add(
                    "passages",
                    "branch, time and direction of the newest passage through a gate",
                    "to check in and to count breaks",
                    "the gates",
                    "until the next passage" + orOld(""));
        }
    }

    private void addMessages() {
        if (!servers.push().isEmpty()
                || held.anybody(user -> !user.standing().subscriptions().isEmpty())) {
            add(
                    "push_subscriptions",
                    "address and keys of each browser that shows notifications",
                    "to tell the person when no page is open",
                    "the person's browser, with their permission",
                    "until the person turns them off or signs out, at most " + WITH_ACCOUNT);
        }
        if (!servers.mail().isEmpty()
                || !servers.push().isEmpty()
                || !held.webhooks().isEmpty()) {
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
