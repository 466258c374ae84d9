package dlsms.core.model.value;

import java.util.Optional;

/** A text field with a validation rule. The protobuf messages on disk, in the log and in the API use its name. */
public interface TextField extends NamedField {

    TextRule rule();

    @Override
    default String fieldName() {
        return rule().field();
    }

    /** Returns an error message if the value is invalid. An empty value is valid. */
    default Optional<String> validate(String text) {
        return rule().problem(text);
    }
}
