package dlsms.core.seat.value;

import java.util.Optional;

/** A text field with a validation rule. The protobuf messages on disk, in the log and in the API use its name. */
public interface TextField extends VersionedField {

    TextRule rule();

    @Override
    default String field() {
        return rule().field();
    }

    /** Returns why the text is invalid, if it is. An empty text is valid. */
    default Optional<String> problem(String text) {
        return rule().problem(text);
    }
}
