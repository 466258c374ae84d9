package dlsms.feature.imports.people;

import static dlsms.feature.imports.table.PeopleColumns.CARD;
import static dlsms.feature.imports.table.PeopleColumns.STUDENT_ID;

import dlsms.core.model.User;
import dlsms.core.model.value.CardNumber;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.integration.sheet.SheetFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the rows that would take a card from somebody whom the file doesn't list. */
final class TakenCards {

    private TakenCards() {}

    static void check(List<SheetFile.Line> lines, List<User> existing, CellReader reader) {
        Map<String, User> unlistedHolders = new HashMap<>();
        existing.stream()
                .filter(user -> !user.details().card().isEmpty())
                .forEach(user -> unlistedHolders.put(TypedText.comparisonKey(user.studentId()), user));
        if (unlistedHolders.isEmpty()) {
            return;
        }
        Set<String> keptCards = new HashSet<>(); // stored accounts may already share a card
        for (SheetFile.Line line : lines) {
            User holder = unlistedHolders.remove(TypedText.comparisonKey(line.cell(STUDENT_ID)));
            if (holder != null && TypedText.areEquivalent(holder.details().card(), line.cell(CARD))) {
                keptCards.add(CardNumber.key(line.cell(CARD)));
            }
        }
        Map<String, User> holdersByCard = new HashMap<>();
        unlistedHolders
                .values()
                .forEach(user -> holdersByCard.put(CardNumber.key(user.details().card()), user));
        holdersByCard.keySet().removeAll(keptCards);
        if (!holdersByCard.isEmpty()) {
            lines.forEach(line -> checkLine(line, holdersByCard, reader));
        }
    }

    private static void checkLine(SheetFile.Line line, Map<String, User> holdersByCard, CellReader reader) {
        String card = line.cell(CARD);
        User holder = holdersByCard.get(CardNumber.key(card));
        if (holder != null && !card.isEmpty()) {
            reader.reportProblem(
                    line,
                    CARD,
                    "'" + card + "' is the card of " + holder.name() + " (" + holder.studentId()
                            + "): remove it from that account first");
        }
    }
}
