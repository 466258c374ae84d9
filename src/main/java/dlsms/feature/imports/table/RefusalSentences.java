package dlsms.feature.imports.table;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import java.util.Map;

/** Words the refusal of a row for librarians, where the API's text doesn't say what to do. */
public final class RefusalSentences {

    private static final Map<Refusal, String> SENTENCES = Map.of(
            Refusal.BRANCH_UNKNOWN, "there is no library with this name",
            Refusal.AREA_UNKNOWN, "the library has no area with this name",
            Refusal.SEAT_UNKNOWN, "no seat has this internal number: to add a seat, leave the number empty");

    private RefusalSentences() {}

    public static String of(Outcome.Rejected rejection) {
        return SENTENCES.getOrDefault(rejection.refusal(), rejection.text());
    }
}
