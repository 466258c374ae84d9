package dlsms.cli;

import dlsms.wire.v1.DataCategory;
import dlsms.wire.v1.DataPlace;
import dlsms.wire.v1.DataReader;
import dlsms.wire.v1.PrivacyRecord;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Formats the record of processing activities as Markdown. Uses no tables, so that the text is also readable in a
 * terminal.
 */
final class PrivacyText {

    private PrivacyText() {}

    static String of(PrivacyRecord record) {
        List<DataPlace> used =
                record.getPlacesList().stream().filter(DataPlace::getOn).toList();
        return header(record)
                + section("To look at", record.getWarningsList(), PrivacyText::item)
                + section("Which data, why, and for how long", record.getDataList(), PrivacyText::category)
                + section("Where they are, and who receives them", used, PrivacyText::place)
                + disabledPlaces(record)
                + section("Who sees them", record.getReadersList(), PrivacyText::reader)
                + section("Safeguards", record.getSafeguardsList(), PrivacyText::item)
                + """

                ## What the library adds

                DL-SMS can't know these parts of Article 30 GDPR:

                - the name and contact of the controller and of the data protection officer
                - the legal basis, and contracts with those who run the servers
                - copies that people make: backups by hand, exports and reports
                """;
    }

    private static String header(PrivacyRecord record) {
        return "# Record of processing activities: seat reservations"
                + (record.getLibrary().isEmpty() ? "" : " of " + escape(record.getLibrary()))
                + "\n\n"
                + item("Purpose: to give out the library's seats and rooms fairly, and to report on their use")
                + item("People: students, other users and staff; " + record.getPeople() + " have an account")
                + item("Special categories of data (Article 9): none are asked for")
                + item("Nodes: " + String.join(", ", record.getNodesList()))
                + (record.getPrivacyUrl().isEmpty() ? "" : item("Privacy notice: " + escape(record.getPrivacyUrl())))
                + item("Made on "
                        + LocalDate.ofInstant(
                                Instant.ofEpochSecond(record.getCreateTime().getSeconds()), ZoneId.systemDefault())
                        + " from the settings of " + record.getNode());
    }

    private static <T> String section(String title, List<T> parts, Function<T, String> text) {
        return "\n## " + title + "\n\n" + parts.stream().map(text).collect(Collectors.joining());
    }

    private static String item(String text) {
        return "- " + text + "\n";
    }

    private static String detail(String name, String text) {
        return "  " + item(name + ": " + text);
    }

    private static String category(DataCategory data) {
        String what = data.getWhat();
        return item("**" + Character.toUpperCase(what.charAt(0)) + what.substring(1) + "**")
                + detail("Why", data.getWhy())
                + detail("From", data.getSource())
                + detail("How long", data.getHowLong());
    }

    private static String place(DataPlace place) {
        return item("**" + place.getTitle() + "**")
                + detail("Where", escape(String.join("; ", place.getAddressesList())))
                + detail("What", place.getWhat())
                + detail("How long", place.getHowLong());
    }

    private static String disabledPlaces(PrivacyRecord record) {
        String off = record.getPlacesList().stream()
                .filter(place -> !place.getOn())
                .map(DataPlace::getTitle)
                .collect(Collectors.joining(", "));
        return off.isEmpty() ? "" : item("**Not set up:** " + off);
    }

    private static String reader(DataReader group) {
        String count = group.hasAccounts() ? " (" + group.getAccounts() + ")" : "";
        return item("**" + group.getTitle() + count + ":** " + group.getSees());
    }

    /** Escapes Markdown syntax in user-supplied text. */
    private static String escape(String text) {
        return text.replaceAll("[\\\\`*\\[\\]<>]", "\\\\$0");
    }
}
