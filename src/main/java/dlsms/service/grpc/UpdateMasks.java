package dlsms.service.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import java.util.List;
import java.util.function.Predicate;

/**
 * Handles {@code update_mask}, which selects the fields that an update request changes. Without a mask, the fields that
 * are set are changed.
 */
public final class UpdateMasks {

    private static final String MASK_FIELD = "update_mask";

    private UpdateMasks() {}

    /** Checks that an update changes only the given field, and returns the new values. */
    public static <M extends Message> M requireOnly(String field, FieldMask mask, M values) {
        changedFields(List.of(field), mask, values);
        return values;
    }

    /**
     * Returns the fields that an update changes, in the order of {@code updatableFields}. Fails if there are none, or
     * if any is not changeable.
     */
    public static List<String> changedFields(List<String> updatableFields, FieldMask mask, Message values) {
        List<String> requestedFields = mask.getPathsCount() > 0
                ? mask.getPathsList()
                : values.getAllFields().keySet().stream()
                        .map(FieldDescriptor::getName)
                        .toList();
        if (requestedFields.isEmpty() || !updatableFields.containsAll(requestedFields)) {
            throw notUpdatableError(updatableFields, requestedFields);
        }
        return updatableFields.stream().filter(requestedFields::contains).toList();
    }

    /**
     * Applies the mask of a request whose top-level fields are the new values. Clears the fields that the mask doesn't
     * name. A field that the mask names but the request doesn't set gets its default value.
     *
     * @param lists the repeated fields that are new values too
     */
    @SuppressWarnings("unchecked") // a message's builder builds the same type
    public static <M extends Message> M apply(M request, String... lists) {
        FieldDescriptor maskField = request.getDescriptorForType().findFieldByName(MASK_FIELD);
        List<String> requestedFields = ((FieldMask) request.getField(maskField)).getPathsList();
        if (requestedFields.isEmpty()) {
            return request;
        }
        List<FieldDescriptor> updatableFields = request.getDescriptorForType().getFields().stream()
                .filter(field -> (field.hasPresence()
                                || field.isMapField()
                                || List.of(lists).contains(field.getName()))
                        && !field.equals(maskField))
                .toList();
        List<String> names =
                updatableFields.stream().map(FieldDescriptor::getName).toList();
        List<String> unsupportedFields =
                requestedFields.stream().filter(Predicate.not(names::contains)).toList();
        if (!unsupportedFields.isEmpty()) {
            throw notUpdatableError(names, unsupportedFields);
        }
        Message.Builder builder = request.toBuilder();
        for (FieldDescriptor field : updatableFields) {
            if (!requestedFields.contains(field.getName())) {
                builder.clearField(field);
            } else if (field.isRepeated()) {
                continue; // a list is taken as it is, and a map changes only the keys that it contains
            } else if (!request.hasField(field) && field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                throw Inputs.badValue(field.getName(), field.getName() + " can't be empty");
            } else if (!request.hasField(field)) {
                builder.setField(field, request.getField(field)); // sets the default value
            }
        }
        return (M) builder.build();
    }

    private static FailureException notUpdatableError(List<String> updatableFields, List<String> requestedFields) {
        String text = "only " + String.join(", ", updatableFields) + " can be changed"
                + (requestedFields.isEmpty() ? ", and nothing is given" : ", not " + requestedFields);
        return Inputs.badValue(MASK_FIELD, text);
    }
}
