package dlsms.core.model;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import java.util.List;

/**
 * Formats the frozen list of an allocation: its rules, places and tickets. The state keeps only the hash, and the text
 * is regenerated for each reader, so this format must never change. docs/api/draw-method.md describes it.
 */
public final class FrozenTicketList {

    private final StringBuilder text = new StringBuilder();

    private FrozenTicketList() {}

    /**
     * Returns the text of the frozen list.
     *
     * @param places the places, in ascending order
     * @param tickets the tickets, ordered by code
     */
    public static String format(Allocation allocation, List<LoanPlace> places, List<Ticket> tickets) {
        var list = new FrozenTicketList();
        list.appendLine("allocation", allocation.number(), allocation.terms().title());
        list.append(allocation.terms());
        places.forEach(place -> list.appendLine("place", place.number(), place.displayName()));
        tickets.forEach(list::append);
        return list.text.toString();
    }

    private void append(AllocationTerms terms) {
        appendLine("branch", terms.branch());
        terms.note().lines().forEach(note -> appendLine("note", note));
        appendLine("period", terms.days().first(), terms.days().last());
        appendLine("apply-until", terms.applyUntil());
        appendLine("accounts", terms.applicants().unconfirmed() ? "all" : "confirmed");
        terms.applicants().groups().forEach(group -> appendLine("group", group));
        terms.applicants().weights().forEach((group, weight) -> appendLine("weight", weight, group));
        append("number", terms.number());
        append("substitute", terms.substitute());
        appendLine("answer-hours", terms.answerHours());
        appendLine("extension-days", terms.extensionDays());
    }

    private void append(String keyword, PublicNumber number) {
        appendLine(keyword, number.time(), number.count() == 0 ? "hex" : number.count(), number.url(), number.name());
    }

    private void append(Ticket ticket) {
        text.append("ticket ").append(ticket.code()).append(' ').append(ticket.weight());
        ticket.wishes().forEach(preference -> text.append(' ').append(preference.intValue()));
        text.append(ticket.anyOther() ? " any\n" : "\n");
    }

    // Appends one line. Line breaks become spaces, because stored branch and area names may contain them.
    private void appendLine(String keyword, Object... values) {
        text.append(keyword);
        for (Object value : values) {
            text.append(' ').append(value.toString().replace('\n', ' ').replace('\r', ' '));
        }
        text.append('\n');
    }
}
