package dlsms.core.seat;

import dlsms.core.lot.PublicNumber;
import dlsms.core.lot.Ticket;
import java.util.List;

/**
 * Formats the frozen list of an allocation: its rules, places and tickets. The state keeps only the hash, and the text
 * is regenerated for each reader, so this format must never change. docs/using/allocations.md describes it.
 */
public final class FrozenList {

    private final StringBuilder text = new StringBuilder();

    private FrozenList() {}

    /**
     * Returns the text of the frozen list.
     *
     * @param places the places, in ascending order
     * @param tickets the tickets, ordered by code
     */
    public static String text(Allocation allocation, List<LoanPlace> places, List<Ticket> tickets) {
        var list = new FrozenList();
        list.line("allocation", allocation.number(), allocation.terms().title());
        list.add(allocation.terms());
        places.forEach(place -> list.line("place", place.number(), place.shown()));
        tickets.forEach(list::add);
        return list.text.toString();
    }

    private void add(AllocationTerms terms) {
        line("branch", terms.branch());
        terms.note().lines().forEach(note -> line("note", note));
        line("period", terms.days().first(), terms.days().last());
        line("apply-until", terms.applyUntil());
        line("accounts", terms.applicants().unconfirmed() ? "all" : "confirmed");
        terms.applicants().groups().forEach(group -> line("group", group));
        terms.applicants().weights().forEach((group, weight) -> line("weight", weight, group));
        add("number", terms.number());
        add("substitute", terms.substitute());
        line("answer-hours", terms.answerHours());
        line("extension-days", terms.extensionDays());
    }

    private void add(String word, PublicNumber number) {
        line(word, number.time(), number.count() == 0 ? "hex" : number.count(), number.url(), number.name());
    }

    private void add(Ticket ticket) {
        text.append("ticket ").append(ticket.code()).append(' ').append(ticket.weight());
        ticket.wishes().forEach(wish -> text.append(' ').append(wish.intValue()));
        text.append(ticket.anyOther() ? " any\n" : "\n");
    }

    // Appends one line. Line breaks become spaces, because the oldest release allowed them in branch and area names.
    private void line(String word, Object... values) {
        text.append(word);
        for (Object value : values) {
            text.append(' ').append(value.toString().replace('\n', ' ').replace('\r', ' '));
        }
        text.append('\n');
    }
}
