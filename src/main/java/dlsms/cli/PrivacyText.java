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
        List<DataPlace> enabledStores =
                record.getPlacesList().stream().filter(DataPlace::getOn).toList();
        return formatHeader(record)
                + formatSection("To look at", record.getWarningsList(), PrivacyText::formatItem)
                + formatSection("Which data, why, and for how long", record.getDataList(), PrivacyText::formatCategory)
                + formatSection("Where they are, and who receives them", enabledStores, PrivacyText::formatDataStore)
                + formatDisabledStores(record)
                + formatSection("Who sees them", record.getReadersList(), PrivacyText::formatReader)
                + formatSection("Safeguards", record.getSafeguardsList(), PrivacyText::formatItem)
                + """

                ## What the library adds

                DL-SMS can't know these parts of Article 30 GDPR:

                - the name and contact of the controller and of the data protection officer
                - the legal basis, and contracts with those who run the servers
                - copies that people make: backups by hand, exports and reports
                """;
    }

    private static String formatHeader(PrivacyRecord record) {
        return "# Record of processing activities: seat reservations"
                + (record.getLibrary().isEmpty() ? "" : " of " + escape(record.getLibrary()))
                + "\n\n"
                + formatItem("Purpose: to give out the library's seats and rooms fairly, and to report on their use")
                + formatItem("People: students, other users and staff; " + record.getPeople() + " have an account")
                + formatItem("Special categories of data (Article 9): none are asked for")
                + formatItem("Nodes: " + String.join(", ", record.getNodesList()))
                + (record.getPrivacyUrl().isEmpty()
                        ? ""
                        : formatItem("Privacy notice: " + escape(record.getPrivacyUrl())))
                + formatItem("Made on "
                        + LocalDate.ofInstant(
                                Instant.ofEpochSecond(record.getCreateTime().getSeconds()), ZoneId.systemDefault())
                        + " from the settings of " + record.getNode());
    }

    private static <T> String formatSection(String title, List<T> parts, Function<T, String> text) {
        return "\n## " + title + "\n\n" + parts.stream().map(text).collect(Collectors.joining());
    }

    private static String formatItem(String text) {
        return "- " + text + "\n";
    }

    private static String formatDetail(String name, String text) {
        return "  " + formatItem(name + ": " + text);
    }

    private static String formatCategory(DataCategory data) {
        String what = data.getWhat();
        return formatItem("**" + Character.toUpperCase(what.charAt(0)) + what.substring(1) + "**")
                + formatDetail("Why", data.getWhy())
                + formatDetail("From", data.getSource())
                + formatDetail("How long", data.getHowLong());
    }

    private static String formatDataStore(DataPlace place) {
        return formatItem("**" + place.getTitle() + "**")
                + formatDetail("Where", escape(String.join("; ", place.getAddressesList())))
                + formatDetail("What", place.getWhat())
                + formatDetail("How long", place.getHowLong());
    }

    private static String formatDisabledStores(PrivacyRecord record) {
        String disabledTitles = record.getPlacesList().stream()
                .filter(place -> !place.getOn())
                .map(DataPlace::getTitle)
                .collect(Collectors.joining(", "));
        return disabledTitles.isEmpty() ? "" : formatItem("**Not set up:** " + disabledTitles);
    }

    private static String formatReader(DataReader group) {
        String count = group.hasAccounts() ? " (" + group.getAccounts() + ")" : "";
        return formatItem("**" + group.getTitle() + count + ":** " + group.getSees());
    }

    /** Escapes Markdown syntax in user-supplied text. */
    private static String escape(String text) {
        return text.replaceAll("[\\\\`*\\[\\]<>]", "\\\\$0");
    }
}
