package dlsms.core.seat.value;

import java.util.Optional;

/** A text with a rule. Messages on disk, in the log and in the API have a field of its name. */
public interface TextField extends VersionedField {

    TextRule rule();

    @Override
    default String field() {
        return rule().field();
    }

    /** Why the text can't be taken; empty if it can. A text that is empty can. */
    default Optional<String> problem(String text) {
        return rule().problem(text);
    }
}
